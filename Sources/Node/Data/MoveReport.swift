import FluxCore
import Foundation

/// The output of an import or an export: findings on standard output, progress on standard error.
final class MoveReport {
    private(set) var problemCount = 0
    private var shownAt = ContinuousClock.now

    /// Names something that was left out or changed.
    func problem(_ place: String, _ text: String) {
        problemCount += 1
        say("\(place): \(text)")
    }

    func say(_ text: String) { Self.write(text, to: .standardOutput) }

    /// Shows at most one line in two seconds.
    func progress(_ text: @autoclosure () -> String) {
        guard .now - shownAt > .seconds(2) else { return }
        shownAt = .now
        Self.write(text(), to: .standardError)
    }

    /// Names come from strangers, so no control character reaches the terminal.
    private static func write(_ text: String, to file: FileHandle) {
        let shown = text.unicodeScalars.prefix(2_000).map { $0.properties.generalCategory == .control ? "?" : $0 }
        try? file.write(contentsOf: Data((String(String.UnicodeScalarView(shown)) + "\n").utf8))
    }
}

extension APIError {
    /// The refused fields with their reasons, in one line.
    var fieldsAndReasons: String {
        form?.entries.prefix(10).map { "\($0.path.joined(separator: ".")): \($0.message)" }.joined(separator: " ")
            ?? message
    }
}
