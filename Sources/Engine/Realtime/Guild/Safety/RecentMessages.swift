import FluxCore

/// What members wrote in the last minute, so that a rule for spam can tell a repeat.
///
/// It keeps hashes of each member's last 16 texts, and forgets a member after at most two minutes in which anybody writes (I8).
struct RecentMessages {
    private struct Entry {
        let hash: UInt64
        let channelID: ChannelID
        let sentAt: Timestamp
    }

    private static let seconds: Int64 = 60
    private static let perMember = 16
    /// People repeat shorter texts in earnest. Bytes, without spaces.
    private static let shortest = 10
    /// The next copy, or a copy in the next channel, is spam.
    private static let allowed = (copies: 4, channels: 2)

    private var current: [UserID: [Entry]] = [:]
    private var previous: [UserID: [Entry]] = [:]
    private var rotatedAt = Timestamp(microseconds: 0)

    func isRepeat(_ message: Message, at now: Timestamp) -> Bool {
        guard let hash = Self.hash(of: message.content) else { return false }
        let copies = entries(of: message.authorID, at: now).filter { $0.hash == hash }
        return copies.count >= Self.allowed.copies
            || Set(copies.map(\.channelID) + [message.channelID]).count > Self.allowed.channels
    }

    mutating func record(_ message: Message, at now: Timestamp) {
        guard let hash = Self.hash(of: message.content) else { return }
        if now > rotatedAt.adding(seconds: Self.seconds) { (previous, current, rotatedAt) = (current, [:], now) }
        current[message.authorID] =
            entries(of: message.authorID, at: now).suffix(Self.perMember - 1)
            + [Entry(hash: hash, channelID: message.channelID, sentAt: now)]
    }

    private func entries(of userID: UserID, at now: Timestamp) -> [Entry] {
        (current[userID] ?? previous[userID] ?? []).filter { $0.sentAt.adding(seconds: Self.seconds) > now }
    }

    /// Ignores spaces, and the case of ASCII letters.
    private static func hash(of text: String) -> UInt64? {
        let bytes = text.utf8.filter { $0 > 0x20 }.map { $0 >= 0x41 && $0 <= 0x5A ? $0 | 0x20 : $0 }
        guard bytes.count >= shortest else { return nil }
        var hash = StableHash()
        hash.add(bytes)
        return hash.value
    }
}
