import FluxCore
import Foundation

/// What `flux plugin dev` and `test` print as they go.
enum PluginOutput {
    /// Writes at once, also into a pipe. A plugin's text cannot control the terminal.
    static func say(_ text: String) {
        let lines = text.replacing("\t", with: " ").split(separator: "\n", omittingEmptySubsequences: false)
        let escaped = lines.map { AdminText.field("line", of: ["line": .string(String($0))]) + "\n" }
        try? FileHandle.standardOutput.write(contentsOf: Data(escaped.joined().utf8))
    }

    /// An entry of a plugin's log.
    static func line(_ entry: JSON) -> String {
        let count = entry["count"]?.intValue ?? 1
        return "[\(entry.text("level"))] \(entry.text("message"))" + (count > 1 ? " (\(count) times)" : "")
    }
}
