import FluxConfiguration
import Foundation

/// Asks questions on standard input, or takes their defaults.
struct Dialogue {
    /// The most bytes of an answer.
    private static let answerLimit = 4_096

    let isInteractive: Bool

    /// Prints at once: `print` would keep a question in its buffer.
    func say(_ text: String, end: String = "\n") {
        try? FileHandle.standardOutput.write(contentsOf: Data((text + end).utf8))
    }

    /// Asks until `accept` takes an answer, and gives the reason for each one that it refuses.
    /// - Parameter given: an option's value, which stands for the first answer.
    func ask<Value>(
        _ question: String, preset: String, given: String? = nil, accept: (String) async throws -> Value
    ) async throws -> Value {
        var given = given
        while true {
            do {
                return try await accept(given.take() ?? read(question, preset: preset))
            } catch is EndOfInput {
                throw CommandFailure(.usage, "no input; use --yes to accept the defaults")
            } catch {
                let failure = CommandFailure(explaining: error)
                guard isInteractive else { throw failure }
                say("  " + failure.message)
            }
        }
    }

    /// Reads one answer; an empty line stands for `preset`. A terminal does not show a secret.
    func read(_ question: String, preset: String = "", isSecret: Bool = false) throws -> String {
        guard isInteractive else { return preset }
        var shown = termios()
        let hides = isSecret && tcgetattr(STDIN_FILENO, &shown) == 0
        if hides {
            var hidden = shown
            hidden.c_lflag = hidden.c_lflag & ~tcflag_t(ECHO) | tcflag_t(ECHONL)
            tcsetattr(STDIN_FILENO, TCSANOW, &hidden)
        }
        defer { if hides { tcsetattr(STDIN_FILENO, TCSANOW, &shown) } }
        say(question + (preset.isEmpty ? "" : " [\(isSecret ? "***" : preset)]"), end: ": ")
        guard let line = readLine() else { throw EndOfInput() }
        guard line.utf8.count <= Self.answerLimit, !line.utf8.contains(where: { $0 < 32 || $0 == 127 }) else {
            throw CommandFailure(.usage, "an answer has at most \(Self.answerLimit) bytes and no control characters")
        }
        let answer = isSecret ? line : line.normalized
        return answer.isEmpty ? preset : answer
    }

    private struct EndOfInput: Error {}
}
