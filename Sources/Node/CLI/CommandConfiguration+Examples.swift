import ArgumentParser

extension CommandConfiguration {
    /// Ends the discussion with these command lines. The help wraps one that has more than 77 characters.
    func withExamples(_ examples: [String]) -> Self {
        guard !examples.isEmpty else { return self }
        var result = self
        let lines = [examples.count == 1 ? "Example:" : "Examples:"] + examples.map { "  " + $0 }
        result.discussion += (discussion.isEmpty ? "" : "\n\n") + lines.joined(separator: "\n")
        return result
    }
}
