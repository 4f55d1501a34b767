import FluxCore
import Foundation

/// The output of an import or an export: findings on standard output, progress on standard error.
final class MoveReport {
    private(set) var problemCount = 0
    private var shownAt = ContinuousClock.now
    private var tally = ProblemTally()
    private let detailsPath: String?
    private let isSilent: Bool
    private lazy var details = detailsPath.flatMap(Self.create)

    /// - Parameters:
    ///   - detailsPath: a new file for all problems. Only the first of each kind is then shown.
    ///   - isSilent: in a node, where only `kinds` is read.
    init(detailsPath: String? = nil, isSilent: Bool = false) {
        (self.detailsPath, self.isSilent) = (detailsPath, isSilent)
    }

    var kinds: [ProblemTally.Kind] { tally.kinds }

    /// Names something that was left out or changed.
    /// - Parameter kind: what it has in common with others, if its text names a file or a line.
    func problem(_ place: String, _ text: String, kind: String? = nil, isFinal: Bool = false) {
        problemCount += 1
        let line = "\(place): \(text)"
        tally.add(kind ?? text, example: line, isFinal: isFinal)
        if let details { Self.write(line, to: details) } else { say(line) }
    }

    /// Shows a line for each kind of problem, and says where all are listed.
    func summarize() {
        guard problemCount > 0 else { return }
        for kind in kinds where details != nil {
            say(kind.example + (kind.count > 1 ? " (and \(kind.count - 1) more like it)" : ""))
        }
        let place = detailsPath.flatMap { details == nil ? nil : "in \($0)" } ?? "above"
        say("Skipped or changed: \(problemCount), listed \(place)")
    }

    func say(_ text: String) { if !isSilent { Self.write(text, to: .standardOutput) } }

    /// Shows at most one line in two seconds.
    func progress(_ text: @autoclosure () -> String) {
        guard !isSilent, .now - shownAt > .seconds(2) else { return }
        shownAt = .now
        Self.write(text(), to: .standardError)
    }

    /// Never opens an existing file or a link, because the folder may be everybody's.
    private static func create(_ path: String) -> FileHandle? {
        let descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        return descriptor < 0 ? nil : FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
    }

    /// Names come from strangers, so no control character reaches the terminal.
    private static func write(_ text: String, to file: FileHandle) {
        let shown = text.unicodeScalars.prefix(2_000).map { $0.properties.generalCategory == .control ? "?" : $0 }
        try? file.write(contentsOf: Data((String(String.UnicodeScalarView(shown)) + "\n").utf8))
    }
}

/// "1 channel" or "2 channels".
func counted(_ count: Int, _ noun: String) -> String { "\(count) \(noun)\(count == 1 ? "" : "s")" }

extension APIError {
    /// The refused fields with their reasons, in one line.
    var fieldsAndReasons: String {
        form?.entries.prefix(10).map { "\($0.path.joined(separator: ".")): \($0.message)" }.joined(separator: " ")
            ?? message
    }
}
