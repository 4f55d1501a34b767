import FluxCore

/// Some members of a guild: one bit for each index in its sorted member ids. Sets that meet must be of the same ids.
struct MemberSet: Hashable {
    private var words: [UInt64]

    /// Ids that are not among `all` are left out.
    init(_ ids: [UserID] = [], of all: [UserID]) {
        words = Array(repeating: 0, count: (all.count + 63) / 64)
        for id in ids {
            let index = all.place(for: id)
            if index < all.count, all[index] == id { words[index / 64] |= 1 << UInt64(index % 64) }
        }
    }

    var count: Int { words.reduce(0) { $0 + $1.nonzeroBitCount } }

    var firstIndex: Int? { words.firstIndex { $0 != 0 }.map { $0 * 64 + words[$0].trailingZeroBitCount } }

    /// The lowest indices.
    func indices(limit: Int) -> [Int] { Array((0..<words.count * 64).lazy.filter(contains(index:)).prefix(limit)) }

    func contains(index: Int) -> Bool { words[index / 64] & (1 << UInt64(index % 64)) != 0 }

    mutating func formUnion(_ other: MemberSet) {
        for index in words.indices { words[index] |= other.words[index] }
    }

    /// The parts inside and outside another set, unless they are empty.
    func split(by other: MemberSet) -> [MemberSet] {
        var (inside, outside) = (self, self)
        for index in words.indices {
            inside.words[index] &= other.words[index]
            outside.words[index] &= ~other.words[index]
        }
        return [inside, outside].filter { $0.firstIndex != nil }
    }
}
