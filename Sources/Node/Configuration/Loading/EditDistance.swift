/// Finds the word that was probably meant.
package enum EditDistance {
    /// The nearest candidate, if it is near enough to be worth naming: at most a third of its letters away.
    package static func nearest(to word: String, among candidates: some Sequence<String>) -> String? {
        candidates
            .map { (candidate: $0, distance: between(Array(word), Array($0))) }
            .filter { $0.distance <= max(1, $0.candidate.count / 3) }
            .min { $0.distance < $1.distance }?.candidate
    }

    /// The insertions, deletions, replacements and swaps of neighbours that turn one word into the other (optimal string alignment).
    static func between(_ left: [Character], _ right: [Character]) -> Int {
        var (older, above) = ([Int](), Array(0...right.count))
        for (i, character) in left.enumerated() {
            var row = [i + 1]
            for (j, other) in right.enumerated() {
                let best = min(above[j] + (character == other ? 0 : 1), row[j] + 1, above[j + 1] + 1)
                let isSwap = i > 0 && j > 0 && character == right[j - 1] && other == left[i - 1]
                row.append(isSwap ? min(best, older[j - 1] + 1) : best)
            }
            (older, above) = (above, row)
        }
        return above[right.count]
    }
}
