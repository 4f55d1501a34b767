import FluxStore
import Foundation

/// Runs the system's programs for commands. It blocks, so a node never uses it.
package enum SystemProgram {
    /// Runs a program of the `PATH` to its end and returns what it printed. Throws unless its status is 0.
    @discardableResult
    package static func run(_ words: [String]) throws -> String {
        var command = ProgramCall("/usr/bin/env", words)
        if let path = ProcessInfo.processInfo.environment["PATH"] { command.environment["PATH"] = path }
        let outcome = try command.run()
        guard outcome.succeeded else {
            throw CommandFailure(.failure, "\(words.prefix(2).joined(separator: " ")) failed: \(outcome.output)")
        }
        return outcome.output
    }

    /// A process that has ended and was not waited for does not run.
    package static func isRunning(_ process: pid_t) -> Bool {
        (try? TextFile.read("/proc/\(process)/status"))?.contains("State:\tZ") == false
    }

    /// Whether a process runs `flux node`. After a power cut, another one may have a node's number.
    static func isNode(_ process: pid_t) -> Bool {
        let words = (try? String(contentsOfFile: "/proc/\(process)/cmdline", encoding: .utf8))?.split(separator: "\0")
        return words?.dropFirst().contains("node") == true
    }
}
