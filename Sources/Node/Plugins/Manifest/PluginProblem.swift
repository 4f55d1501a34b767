/// Why a plugin's files are refused.
package struct PluginProblem: Error, Equatable, CustomStringConvertible {
    package let file: String
    /// Nil if the problem concerns the whole file.
    package let line: Int?
    package let message: String

    package init(file: String, line: Int? = nil, message: String) {
        self.file = file
        self.line = line
        self.message = message
    }

    /// In the form that editors link to: `main.lua:3: ...`.
    package var description: String { "\(file)\(line.map { ":\($0)" } ?? ""): \(message)" }

    /// A part of the input, short and on one line.
    static func excerpt(_ text: String) -> String {
        text.unicodeScalars.prefix(64).map { $0.escaped(asASCII: false) }.joined()
    }
}
