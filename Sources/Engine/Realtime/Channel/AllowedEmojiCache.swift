import FluxCore
import NIOConcurrencyHelpers

/// The emoji of other guilds and of applications that users were found to be allowed, so that their next messages need no query.
/// An answer holds for a minute. The cache starts anew when it is full (I8).
final class AllowedEmojiCache: Sendable {
    private struct Key: Hashable {
        let userID: UserID
        let emojiID: EmojiID
    }

    private static let limit = 50_000
    private static let milliseconds: UInt64 = 60_000

    private let expiries = NIOLockedValueBox<[Key: UInt64]>([:])

    /// Those that are not known to be allowed.
    func unknown(among ids: Set<EmojiID>, for userID: UserID, at now: UInt64) -> Set<EmojiID> {
        expiries.withLockedValue { expiries in
            ids.filter { expiries[Key(userID: userID, emojiID: $0), default: 0] <= now }
        }
    }

    func allow(_ ids: Set<EmojiID>, for userID: UserID, at now: UInt64) {
        expiries.withLockedValue { expiries in
            if expiries.count + ids.count > Self.limit { expiries = [:] }
            for id in ids { expiries[Key(userID: userID, emojiID: id)] = now + Self.milliseconds }
        }
    }
}
