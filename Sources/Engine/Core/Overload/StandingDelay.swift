/// Tells a standing queue from a burst or a hiccup, as CoDel does: the delay has stayed above a target for a whole interval.
/// A value without I/O; times are in milliseconds.
///
/// With `FLUX_TEST_SLOW=1` a node allows ten times as long. The tests and the demo set that, because they run
/// unoptimised on busy machines.
package struct StandingDelay: Sendable {
    /// The delay that a queue may have, and how long it may exceed it.
    package struct Rule: Sendable, Hashable {
        package var target: UInt64
        package var interval: UInt64

        package init(target: UInt64 = 100, interval: UInt64 = 500) {
            (self.target, self.interval) = (target, interval)
        }

        /// For tests and the demo, where everything takes ten times as long: they are not optimised, and share their machine.
        package static let lenient = Rule(target: 1_000, interval: 5_000)
    }

    package let rule: Rule
    private var aboveSince: UInt64?
    private var standsUntil: UInt64 = 0

    package init(_ rule: Rule) { self.rule = rule }

    /// Shedding itself brings the delay down, so the state lasts for two intervals after the last long delay.
    package func isStanding(at now: UInt64) -> Bool { now < standsUntil }

    /// Keeps a standing state, for a queue that is short only because it refuses new work.
    package mutating func renew(at now: UInt64) {
        if isStanding(at: now) { standsUntil = now + 2 * rule.interval }
    }

    package mutating func observe(_ delay: UInt64, at now: UInt64) {
        guard delay > rule.target else {
            aboveSince = nil
            return
        }
        let since = aboveSince ?? now
        aboveSince = since
        if isStanding(at: now) || now >= since + rule.interval { standsUntil = now + 2 * rule.interval }
    }
}
