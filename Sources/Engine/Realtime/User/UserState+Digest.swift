import FluxCore
import FluxStore

extension UserState {
    /// The same on every node, whatever the order in which things came to be.
    func computeDigest() -> UInt64 {
        var sum: UInt64 = 0
        for side in relationships.values {
            guard let kind = side.kind else { continue }
            sum &+= StableHash.of(.relationship, side.peerID) { hash in
                hash.add(UInt64(kind.rawValue))
                hash.add((side.nickname ?? "").utf8)
            }
        }
        sum &+= StableHash.of(.settings, userID) { $0.add(settings.json.encoded()) }
        for table in PersonalTable.allCases {
            for (id, value) in self[table] { sum &+= StableHash.of(part: table.rawValue, id) { $0.add(value) } }
        }
        return sum
    }
}

extension UserChange {
    /// Whether it changes the digest.
    var isInDigest: Bool {
        switch self {
        case .relationship, .settings, .entry: true
        case .noticeSent, .noticeTaken, .read, .receipt, .receiptsWithdrawn: false
        }
    }
}

extension StableHash {
    /// The parts of what a user's sessions are shown, besides the personal tables, whose numbers differ from these. Nodes of different
    /// versions compare digests, so a number never changes.
    enum Part: UInt8 {
        case relationship = 1
        case settings = 2
        case profile = 5
        case guild = 6
        case openConversation = 7
    }

    /// The hash of one thing.
    static func of(_ part: Part, _ id: Snowflake, _ content: (inout StableHash) -> Void = { _ in }) -> UInt64 {
        of(part: part.rawValue, id, content)
    }

    fileprivate static func of(part: UInt8, _ id: Snowflake, _ content: (inout StableHash) -> Void) -> UInt64 {
        var hash = StableHash()
        hash.add(UInt64(part))
        hash.add(id.rawValue)
        content(&hash)
        return hash.value
    }
}
