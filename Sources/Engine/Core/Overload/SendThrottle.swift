/// Decides which sends a lagging event loop refuses. All guilds get the same allowance, which falls while the lag stands and grows
/// again afterwards. So only the busiest guilds meet it. A value without I/O; times are in milliseconds.
///
/// Each guild may send twice between two measurements of the lag, which are at least 50 ms apart. When Postgres is the
/// bottleneck, a busy guild's sends are refused whenever a full batch is waiting in its lane.
package struct SendThrottle: Sendable {
    /// How often the lag is to be measured.
    package static let period: UInt64 = 50
    /// Sends a second that a loop always takes. If it lags with fewer, they are not the cause.
    private static let leastRate = 100.0
    /// Sends that a guild may always make between two measurements.
    private static let leastCount = 2
    /// Sends a second up to which a guild counts as quiet.
    private static let quietRate = 40.0

    private var lag: StandingDelay
    private var slightLag: StandingDelay
    private var counts: [GuildID: Int] = [:]
    private var windowStart: UInt64 = 0
    /// Sends a second for each guild; nil without a limit.
    private var allowance: Double?

    package init(rule: StandingDelay.Rule) {
        lag = StandingDelay(rule)
        slightLag = StandingDelay(.init(target: rule.target / 2, interval: rule.interval / 2))
    }

    /// Whether nothing needs measuring until the next send.
    package var isIdle: Bool { counts.isEmpty && allowance == nil }

    /// Whether less important work should make room. That begins before any send is refused.
    package func needsRoom(at now: UInt64) -> Bool { allowance != nil || slightLag.isStanding(at: now) }

    package func allows(_ guild: GuildID, at now: UInt64) -> Bool {
        allowance.map { isBelow($0, guild, at: now) } ?? true
    }

    /// Whether the guild has sent too little to be the cause of an overload.
    package func isQuiet(_ guild: GuildID, at now: UInt64) -> Bool { isBelow(Self.quietRate, guild, at: now) }

    private func isBelow(_ allowance: Double, _ guild: GuildID, at now: UInt64) -> Bool {
        // A late measurement gives a busy guild little more, so that the backlog goes quickly. A quiet one keeps its rate.
        let sends =
            max(allowance * Double(Self.period), min(allowance, Self.quietRate) * Double(now - windowStart)) / 1_000
        return counts[guild, default: 0] < Self.leastCount + Int(sends)
    }

    /// Counts an accepted send. Refused ones do not count, so that strangers cannot use up a guild's allowance.
    package mutating func count(_ guild: GuildID) { counts[guild, default: 0] += 1 }

    package mutating func observe(lag delay: UInt64, at now: UInt64) {
        let seconds = Double(max(Self.period, now - windowStart)) / 1_000
        let total = Double(counts.values.reduce(0, +)) / seconds
        let busiest = Double(counts.values.max() ?? 0) / seconds
        let isLate = delay > lag.rule.target && total > Self.leastRate
        lag.observe(isLate ? delay : 0, at: now)
        slightLag.observe(delay, at: now)
        if isLate, allowance != nil || lag.isStanding(at: now) {
            allowance = max(0.7 * min(busiest, allowance ?? busiest), (allowance ?? 0) / 2)
        } else if let current = allowance {
            let isMet = counts.keys.contains { !allows($0, at: now) }
            allowance = isMet || lag.isStanding(at: now) ? current * 1.05 + 1 : nil
        }
        counts.removeAll(keepingCapacity: true)
        windowStart = now
    }
}
