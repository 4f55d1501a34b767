/// A regular expression that ignores case. It follows all its paths at once and never backtracks, so its cost is linear in the text.
struct TextPattern: Sendable {
    /// Jumps are relative, so that a piece of a program can be copied. The end of the program is a match.
    enum Instruction: Sendable {
        /// A character of the set with this number.
        case take(Int)
        /// Go on both here and there.
        case fork(Int)
        case jump(Int)
        case atStart, atEnd, atLineStart, atLineEnd
        case atWordEdge(Bool)
    }

    let source: String
    private let program: [Instruction]
    private let sets: [ScalarSet]
    /// Those of `sets`, apart from them because most characters need no more.
    private let groups: [ScalarSet.Groups]
    /// The groups of characters with which a match can begin.
    private var firstGroups = ScalarSet.Groups()

    init(_ source: String) throws(PatternParser.Failure) {
        self.source = source
        (program, sets) = try PatternParser.program(of: source)
        groups = sets.map(\.groups)
        var (pending, seen) = ([0], Set<Int>())
        while let place = pending.popLast() {
            guard place < program.count, seen.insert(place).inserted else { continue }
            if case .take(let set) = program[place] { firstGroups |= groups[set] }
            forEachFollower(of: place) { pending.append($0) }
        }
    }

    /// The places that an instruction may lead to without taking a character.
    private func forEachFollower(of place: Int, _ body: (Int) -> Void) {
        switch program[place] {
        case .take: break
        case .fork(let distance):
            body(place + 1)
            body(place + distance)
        case .jump(let distance): body(place + distance)
        case .atStart, .atEnd, .atLineStart, .atLineEnd, .atWordEdge: body(place + 1)
        }
    }

    /// Adds, for each group of characters, the most steps that the search can take after a character of it.
    func addCost(to costs: inout [Int]) {
        // For each place, the groups after which a path can be there. A new path begins after every character.
        var reached = [ScalarSet.Groups](repeating: .zero, count: program.count + 1)
        reached[0] = ~.zero
        for case (let place, .take(let set)) in program.enumerated() { reached[place + 1] = groups[set] }
        var isGrowing = true
        while isGrowing {
            isGrowing = false
            for place in program.indices {
                forEachFollower(of: place) { follower in
                    let grown = reached[follower] | reached[place]
                    if follower < place, grown != reached[follower] { isGrowing = true }
                    reached[follower] = grown
                }
            }
        }
        for (groups, count) in Dictionary(reached.map { ($0, 1) }, uniquingKeysWith: +) {
            for group in costs.indices where groups.has(group) { costs[group] += count }
        }
    }

    /// The earliest-ending match that is not empty and `counts`. Gives up when `steps` falls below 0.
    func first(in text: [Letter], steps: inout Int, where counts: (Range<Int>) -> Bool) -> Range<Int>? {
        func isWord(_ index: Int) -> Bool { index >= 0 && index < text.count && text[index].classes.contains(.word) }
        let end = program.count
        // The lists have a fixed size, since each place is visited once for each character.
        var visited = [Int](repeating: -1, count: end + 1)
        var forks = visited
        // Ordered by start, so that of two paths that meet the longer one goes on.
        var paths = [(place: Int, start: Int)](repeating: (0, 0), count: end + 1)
        var next = paths
        var pathCount = 0
        var (index, left) = (0, steps)
        defer { steps = left }
        while index <= text.count, left >= 0 {
            if pathCount == 0 {
                let from = index
                while index < text.count, !firstGroups.has(ScalarSet.group(of: text[index].folded.value)) { index += 1 }
                left -= index - from
                if index == text.count { return nil }
            }
            let hasLetter = index < text.count
            let letter = text[hasLetter ? index : index - 1]
            let (value, group) = (letter.folded.value, ScalarSet.group(of: letter.folded.value))
            let isEdge = isWord(index - 1) != isWord(index)
            paths[pathCount] = (0, index)
            var (path, nextCount) = (0, 0)
            while path <= pathCount {
                let start = paths[path].start
                var place = paths[path].place
                var forkCount = 0
                path += 1
                while true {
                    // The place to go on at, if this path does.
                    var follower = -1
                    if visited[place] != index {
                        visited[place] = index
                        left -= 1
                        if place == end {
                            if start < index, counts(start..<index) { return start..<index }
                        } else {
                            switch program[place] {
                            case .take(let set):
                                if hasLetter, groups[set].has(group),
                                    value < 128 || sets[set].contains(value, letter.classes, letter.properties)
                                {
                                    next[nextCount] = (place + 1, start)
                                    nextCount += 1
                                }
                            case .fork(let distance):
                                forks[forkCount] = place + distance
                                forkCount += 1
                                follower = place + 1
                            case .jump(let distance): follower = place + distance
                            case .atStart: if index == 0 { follower = place + 1 }
                            case .atEnd: if !hasLetter { follower = place + 1 }
                            case .atLineStart: if index == 0 || text[index - 1].folded == "\n" { follower = place + 1 }
                            case .atLineEnd: if !hasLetter || letter.folded == "\n" { follower = place + 1 }
                            case .atWordEdge(let wanted):
                                if isEdge == wanted || wanted && hasLetter && letter.followsMarkup {
                                    follower = place + 1
                                }
                            }
                        }
                    }
                    if follower < 0 {
                        guard forkCount > 0 else { break }
                        forkCount -= 1
                        follower = forks[forkCount]
                    }
                    place = follower
                }
            }
            swap(&paths, &next)
            pathCount = nextCount
            index += 1
        }
        return nil
    }
}
