/// Everybody's keywords as a trie of words. A message costs one lookup for each of its words, however many keywords there are.
struct KeywordMatcher: Sendable {
    private struct Edge: Hashable {
        let node: Int
        let word: String
    }

    private static let root = 0

    private var edges: [Edge: Int] = [:]
    /// The id of the keyword that ends at a node.
    private var ends: [Int: Int64] = [:]

    var isEmpty: Bool { ends.isEmpty }

    /// - Parameter words: those of a `Keyword`.
    mutating func add(_ words: String, id: Int64) {
        var node = Self.root
        // By bytes, because a word may begin with a combining mark.
        for word in words.utf8.split(separator: UInt8(ascii: " ")) {
            let edge = Edge(node: node, word: String(decoding: word, as: UTF8.self))
            node = edges[edge] ?? edges.count + 1
            edges[edge] = node
        }
        ends[node] = id
    }

    /// The ids of the keywords whose words stand in a text, whole and one after the other.
    func matches(in terms: SearchTerms) -> Set<Int64> {
        var found: Set<Int64> = []
        // The nodes that were reached at the position before this one, and at this one.
        var (before, reached, current) = (Set<Int>(), Set<Int>(), 0)
        terms.forEachWord { word, position in
            if position != current {
                (before, reached, current) = (position == current + 1 ? reached : [], [], position)
            }
            func follow(_ node: Int) {
                guard let next = edges[Edge(node: node, word: word)] else { return }
                reached.insert(next)
                if let id = ends[next] { found.insert(id) }
            }
            follow(Self.root)
            for node in before { follow(node) }
        }
        return found
    }
}
