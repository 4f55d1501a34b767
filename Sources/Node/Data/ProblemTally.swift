/// Counts an import's problems by kind.
struct ProblemTally {
    /// Further kinds are neither shown nor counted on their own.
    static let kindLimit = 20

    private var counts: [(kind: String, count: Int)] = []

    /// Returns whether this is the first of a kind that is shown.
    mutating func add(_ kind: String) -> Bool {
        if let index = counts.firstIndex(where: { $0.kind == kind }) {
            counts[index].count += 1
            return false
        }
        guard counts.count < Self.kindLimit else { return false }
        counts.append((kind, 1))
        return true
    }

    var repeated: [(kind: String, count: Int)] { counts.filter { $0.count > 1 } }
}
