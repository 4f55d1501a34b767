import FluxCore
import FluxSecurity
import FluxStore
import NIOConcurrencyHelpers

/// The logins that have ended while access tokens of theirs are still in date (protocol 10.1).
///
/// The node that ends a login tells the others. One that is not reached finds it with the next ``refresh()``, which it calls after
/// any commit, and trusts no list that may be older than `lease`. An entry is kept until its last token is out of date, so the
/// set is as large as the logins that end in a quarter of an hour.
public final class EndedLogins: Sendable {
    /// How often at most a node reads what ended elsewhere.
    public static let refreshSeconds: Int64 = 2

    /// How far each reading looks back before the one before it: a row carries the time at which its writing began, by
    /// the clock of the node that wrote it.
    private static let overlapSeconds: Int64 = 30

    /// How long after its end a login can still have a token in date.
    private static let retentionSeconds = AccessClaims.lifetimeSeconds + AccessClaims.clockSkewSeconds + overlapSeconds

    private struct State: Sendable {
        var ended: [LoginID: Timestamp] = [:]
        var readUntil: Timestamp?
        /// When the last reading that succeeded began.
        var readAt = ContinuousClock.now
        /// `DatabaseChanges.count` at that moment.
        var readChanges: UInt64?
        /// The last moment at which nothing had been committed since.
        var confirmedAt = ContinuousClock.now
        var changes: DatabaseChanges?
        var isCatchingUp = false
        var logins: Logins
        var circumstances: @Sendable () -> Circumstances? = { nil }
        var onEnd: @Sendable (Set<LoginID>) -> Void = { _ in }
    }

    /// What decides whether an old list can be trusted.
    package struct Circumstances: Sendable {
        /// The sole member of a cluster ends every login itself.
        let hasPeers: Bool
        /// The node is without Postgres, and that is no fail-over.
        let isCutOff: Bool
        /// The last moment at which it was without Postgres.
        let lastOutage: ContinuousClock.Instant?

        package init(hasPeers: Bool, isCutOff: Bool, lastOutage: ContinuousClock.Instant?) {
            self.hasPeers = hasPeers
            self.isCutOff = isCutOff
            self.lastOutage = lastOutage
        }
    }

    /// How old the list may be, and how long a request then waits.
    static let lease = Duration.seconds(5)
    private static let longestWait = Duration.seconds(30)

    private let now: @Sendable () -> Timestamp
    private let state: NIOLockedValueBox<State>

    public init(logins: Logins, now: @escaping @Sendable () -> Timestamp = Timestamp.now) {
        state = NIOLockedValueBox(State(logins: logins))
        self.now = now
    }

    /// Whether a token of this login must be refused.
    public func contains(_ loginID: LoginID) -> Bool {
        state.withLockedValue { $0.ended[loginID] != nil }
    }

    package var all: [LoginID] { state.withLockedValue { Array($0.ended.keys) } }

    /// - Parameter database: is read from now on. Requests must not be able to fill its queue.
    package func follow(in database: Database, _ circumstances: @escaping @Sendable () -> Circumstances?) {
        state.withLockedValue {
            ($0.logins, $0.changes, $0.circumstances) = (
                Logins(database), database.changes.withoutRoutine, circumstances
            )
        }
    }

    /// - Parameter handler: gets the logins whose end a reading has found, and nobody had told this node of.
    package func onEnd(_ handler: @escaping @Sendable (Set<LoginID>) -> Void) {
        state.withLockedValue { $0.onEnd = handler }
    }

    /// Whether the list can be trusted now.
    var isCurrent: Bool { .now - state.withLockedValue { max($0.readAt, $0.confirmedAt) } <= Self.lease || !hasPeers }

    /// Renews the lease without a reading if the database has not changed since the last one. Returns whether it could.
    func confirm() -> Bool {
        state.withLockedValue { state in
            guard let count = state.readChanges, let until = state.changes?.unchangedUntil(after: count) else {
                return false
            }
            state.confirmedAt = until
            return true
        }
    }

    /// Returns when the list is recent. Throws 503 if another node would serve the request better, or after 30 s.
    func waitUntilCurrent() async throws {
        let begun = ContinuousClock.now
        while !isCurrent, let circumstances {
            catchUp()
            try await Task.sleep(for: .milliseconds(100))
            if state.withLockedValue({ $0.readAt }) >= begun { return }
            guard !circumstances.isCutOff, .now - begun < Self.longestWait else { throw APIError.notCommitted }
        }
    }

    private var hasPeers: Bool { circumstances?.hasPeers == true }

    private var circumstances: Circumstances? { state.withLockedValue { $0.circumstances }() }

    /// One reading serves all who wait.
    private func catchUp() {
        guard !state.withLockedValue({ exchange(&$0.isCatchingUp, with: true) }) else { return }
        Task {
            try? await refresh()
            state.withLockedValue { $0.isCatchingUp = false }
        }
    }

    /// Notes logins that are known to have ended.
    public func insert(_ loginIDs: [LoginID], at moment: Timestamp) {
        state.withLockedValue { state in
            for loginID in loginIDs { state.ended[loginID] = moment }
        }
    }

    /// Reads what ended on other nodes, and forgets what no longer matters.
    public func refresh() async throws {
        let (moment, begun) = (now(), ContinuousClock.now)
        let oldest = moment.adding(seconds: -Self.retentionSeconds)
        // After the clock has gone back, tokens are in date again whose logins were forgotten here.
        let last = state.withLockedValue(\.readUntil).flatMap {
            $0 <= moment ? $0.adding(seconds: -Self.overlapSeconds) : nil
        }
        let (logins, readAt, changes) = state.withLockedValue { ($0.logins, $0.readAt, $0.changes?.count) }
        // A commit that has waited for a standby becomes visible long after the time that it carries.
        var since = circumstances?.lastOutage ?? readAt <= readAt ? max(oldest, last ?? oldest) : oldest
        while true {
            let page = try await logins.ended(since: since)
            var found: Set<LoginID> = []
            let onEnd = state.withLockedValue { state in
                for (loginID, endedAt) in page where state.ended.updateValue(endedAt, forKey: loginID) == nil {
                    found.insert(loginID)
                }
                return state.onEnd
            }
            if !found.isEmpty { onEnd(found) }
            guard let newest = page.last?.endedAt, newest > since else { break }
            since = newest
        }
        state.withLockedValue { state in
            (state.readUntil, state.readChanges) = (moment, changes)
            state.readAt = max(state.readAt, begun)
            state.ended = state.ended.filter { $0.value >= oldest }
        }
    }

    /// How many are known.
    public var count: Int { state.withLockedValue { $0.ended.count } }
}
