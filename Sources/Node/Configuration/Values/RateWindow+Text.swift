import FluxCommands

extension RateWindow.Rule {
    /// Reads `50/10`, or `50/10s`; both parts from 1 to 1,000,000; nil for anything else.
    init?(_ description: String) {
        let parts = description.split(separator: "/", omittingEmptySubsequences: false).map(\.trimmed)
        guard parts.count == 2, let tokens = Int(parts[0]),
            let time = Int(parts[1]).map({ Duration.seconds($0) }) ?? TimeText.parse(String(parts[1])),
            time.components.attoseconds == 0, case let seconds = Int(time.components.seconds),
            (1...1_000_000).contains(tokens), (1...1_000_000).contains(seconds)
        else { return nil }
        self.init(tokens: tokens, seconds: seconds)
    }
}
