/// Keywords in a prefix tree. The cost of a search grows with the text and the longest keyword, but not with their number.
struct KeywordTree: Sendable {
    /// A keyword. A `*` at its start or end lets the word go on there.
    struct Keyword: Sendable {
        let text: String
        let isOpenAtStart: Bool
        let isOpenAtEnd: Bool
        /// Folded, without the wildcards, and with one blank between words.
        let scalars: [Unicode.Scalar]

        init(_ text: String) {
            self.text = text
            var core = FoldedText(text).scalars[...]
            isOpenAtStart = core.first == "*"
            if isOpenAtStart { core.removeFirst() }
            isOpenAtEnd = core.last == "*"
            if isOpenAtEnd { core.removeLast() }
            scalars = Array(core.split(whereSeparator: \.isSpace).joined(separator: [" "]))
        }
    }

    /// The child of a node under a scalar. The root is node 0.
    private var edges: [Int: Int] = [:]
    private var endings: [Int: [Keyword]] = [:]

    init(_ keywords: [String]) {
        for keyword in keywords.map(Keyword.init) {
            var node = 0
            for scalar in keyword.scalars {
                let edge = Self.edge(node, scalar)
                node = edges[edge] ?? edges.count + 1
                edges[edge] = node
            }
            let isKnown = endings[node]?.contains {
                ($0.isOpenAtStart, $0.isOpenAtEnd) == (keyword.isOpenAtStart, keyword.isOpenAtEnd)
            }
            if isKnown != true { endings[node, default: []].append(keyword) }
        }
    }

    private static func edge(_ node: Int, _ scalar: Unicode.Scalar) -> Int { node << 21 | Int(scalar.value) }

    /// The first occurrence that `counts`. Gives up when `steps` falls below 0.
    func first(
        in text: FoldedText, steps: inout Int, where counts: (Keyword, Range<Int>) -> Bool
    ) -> (keyword: Keyword, range: Range<Int>)? {
        guard !edges.isEmpty else { return nil }
        let scalars = text.scalars
        for start in scalars.indices where steps >= 0 {
            var (node, end) = (0, start)
            while end < scalars.count, let child = edges[Self.edge(node, scalars[end].isSpace ? " " : scalars[end])] {
                node = child
                end += 1
                while end < scalars.count, scalars[end - 1].isSpace, scalars[end].isSpace { end += 1 }
                for keyword in endings[node] ?? [] {
                    steps -= 1
                    guard keyword.isOpenAtStart || text.isWordEdge(start), keyword.isOpenAtEnd || text.isWordEdge(end)
                    else { continue }
                    if counts(keyword, start..<end) { return (keyword, start..<end) }
                }
            }
            // A look into the tree costs about four steps of a pattern.
            steps -= 4 * (end - start + 1)
        }
        return nil
    }
}
