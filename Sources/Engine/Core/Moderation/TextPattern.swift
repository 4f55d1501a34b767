/// A regular expression that ignores case. It follows all its paths at once and never backtracks, so its cost is linear in the text.
struct TextPattern: Sendable {
    /// Jumps are relative, so that a piece of a program can be copied. The end of the program is a match.
    enum Instruction: Sendable {
        case take(ScalarSet)
        /// Go on both here and there.
        case fork(Int)
        case jump(Int)
        case atStart, atEnd
        case atWordEdge(Bool)
    }

    struct ScalarSet: Sendable {
        var ranges: [ClosedRange<Unicode.Scalar>] = []
        /// The letters of `\d`, `\s`, `\w` and their opposites.
        var classes: [Unicode.Scalar] = []
        var isNegated = false

        func contains(_ scalar: Unicode.Scalar) -> Bool {
            (ranges.contains { $0.contains(scalar) } || classes.contains { Self.has($0, scalar) }) != isNegated
        }

        static func has(_ letter: Unicode.Scalar, _ scalar: Unicode.Scalar) -> Bool {
            let isIn =
                switch letter.folded {
                case "d": scalar.isASCII ? ("0"..."9").contains(scalar) : scalar.properties.numericType == .decimal
                case "s": scalar.isSpace
                default: scalar.isAlphanumeric || scalar == "_"
                }
            return isIn == (letter == letter.folded)
        }
    }

    let source: String
    private let program: [Instruction]

    init(_ source: String) throws(PatternParser.Failure) {
        self.source = source
        program = try PatternParser.program(of: source)
    }

    /// The earliest-ending match that is not empty and `counts`. Gives up when `steps` falls below 0.
    func first(in text: FoldedText, steps: inout Int, where counts: (Range<Int>) -> Bool) -> Range<Int>? {
        let scalars = text.scalars
        func isWord(_ index: Int) -> Bool { scalars.indices.contains(index) && ScalarSet.has("w", scalars[index]) }
        var visited = [Int](repeating: -1, count: program.count + 1)
        // Ordered by start, so that of two paths that meet the longer one goes on.
        var paths: [(place: Int, start: Int)] = []
        var next = paths
        var pending: [Int] = []
        for index in 0...scalars.count where steps >= 0 {
            paths.append((0, index))
            for (first, start) in paths {
                pending.append(first)
                while let place = pending.popLast() {
                    guard visited[place] != index else { continue }
                    visited[place] = index
                    steps -= 1
                    guard place < program.count else {
                        if start < index, counts(start..<index) { return start..<index }
                        continue
                    }
                    switch program[place] {
                    case .take(let set):
                        steps -= set.ranges.count / 8 + set.classes.count
                        if index < scalars.count, set.contains(scalars[index]) { next.append((place + 1, start)) }
                    case .fork(let distance):
                        pending.append(place + distance)
                        pending.append(place + 1)
                    case .jump(let distance): pending.append(place + distance)
                    case .atStart: if index == 0 { pending.append(place + 1) }
                    case .atEnd: if index == scalars.count { pending.append(place + 1) }
                    case .atWordEdge(let wanted):
                        if (isWord(index - 1) != isWord(index)) == wanted { pending.append(place + 1) }
                    }
                }
            }
            swap(&paths, &next)
            next.removeAll(keepingCapacity: true)
        }
        return nil
    }
}
