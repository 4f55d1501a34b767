/// Counts an import's problems by kind.
struct ProblemTally {
    /// Further kinds are neither shown nor counted on their own.
    static let kindLimit = 100

    struct Kind {
        let name: String
        /// The first problem of this kind.
        let example: String
        /// No later run reads it again, so it stays in their reports.
        let isFinal: Bool
        var count = 1
    }

    private(set) var kinds: [Kind] = []

    mutating func add(_ name: String, example: String, isFinal: Bool = false) {
        if let index = kinds.firstIndex(where: { $0.name == name }) {
            kinds[index].count += 1
        } else if kinds.count < Self.kindLimit {
            kinds.append(Kind(name: name, example: String(example.unicodeScalars.prefix(500)), isFinal: isFinal))
        }
    }
}
