import FluxStore

/// Data read together with an account for the session that woke its actor. It lacks the read states, which only sessions need.
struct FreshUser {
    /// How long it serves, milliseconds: it is for the call that is about to come.
    static let lifetime: UInt64 = 1_000

    private(set) var parts: ReadyParts
    private let readAt: UInt64

    /// - Parameter now: milliseconds of a clock that does not go back.
    init(_ loaded: LoadedUser, at now: UInt64) {
        parts = ReadyParts(
            directMessages: loaded.directMessages.filter(\.isOpen), outbox: loaded.outbox)
        parts.listVersions = loaded.listVersions
        readAt = now
    }

    func isGood(at now: UInt64) -> Bool { now < readAt + Self.lifetime }
}
