import Foundation

/// A run's progress messages, written to standard error.
enum Notices {
    static func say(_ text: String) { FileHandle.standardError.write(Data(("flux-bench: " + text + "\n").utf8)) }
}
