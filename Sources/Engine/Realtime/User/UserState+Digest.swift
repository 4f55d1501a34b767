import FluxCore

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
        for subject in UserSubject.all {
            for (id, value) in self[subject] { sum &+= StableHash.of(subject.part, id) { $0.add(value) } }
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
    /// The hash of one thing.
    static func of(_ part: Part, _ id: Snowflake, _ content: (inout StableHash) -> Void = { _ in }) -> UInt64 {
        var hash = StableHash()
        hash.add(part.rawValue)
        hash.add(id.rawValue)
        content(&hash)
        return hash.value
    }
}
