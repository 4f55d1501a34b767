import FluxAPI
import FluxCore
import FluxOutgoing

/// Decides when a request may go to a host.
struct FetchPace {
    /// A server's wish to be left alone.
    struct Hold: Equatable {
        let status: Int
        let until: ContinuousClock.Instant
    }

    /// A request with its own headers may have used up its own quota, so its hold binds only that bot.
    private struct Scope: Hashable {
        let hostOrURL: Int
        let botID: UserID?

        /// A hash, because an address is long and may hold a key.
        init(_ hostOrURL: String, _ botID: UserID?) { (self.hostOrURL, self.botID) = (hostOrURL.hashValue, botID) }
    }

    private var nextTurns = GenerationCache<String, ContinuousClock.Instant>(generationLimit: 4_096)
    private var holds = GenerationCache<Scope, Hold>(generationLimit: 4_096)

    /// The host's next free turn, which is taken only if it comes soon enough.
    mutating func takeTurn(at address: WebAddress, from now: ContinuousClock.Instant, within wait: Duration) -> (
        turn: ContinuousClock.Instant, isTaken: Bool
    ) {
        let turn = max(now, nextTurns.find(address.hostField) ?? now)
        guard turn - now <= max(wait, .zero) else { return (turn, false) }
        nextTurns.insert(turn + PluginLimits.fetchInterval, for: address.hostField)
        return (turn, true)
    }

    mutating func hold(on address: WebAddress, for botID: UserID?, at now: ContinuousClock.Instant) -> Hold? {
        [address.url, address.hostField].compactMap { holds.find(Scope($0, botID)) }.first { $0.until > now }
    }

    /// One page must not keep everybody from its whole host for long.
    mutating func hold(
        _ address: WebAddress, for botID: UserID?, status: Int, from now: ContinuousClock.Instant, delay: Duration
    ) {
        holds.insert(Hold(status: status, until: now + delay), for: Scope(address.url, botID))
        let ofHost = Hold(status: status, until: now + min(delay, PluginLimits.hostHold))
        holds.insert(ofHost, for: Scope(address.hostField, botID))
    }
}
