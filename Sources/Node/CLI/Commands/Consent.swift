import ArgumentParser
import FluxConfiguration
import Foundation

/// The question before a command that cannot be undone.
struct Consent: ParsableArguments {
    @Flag(help: "Do not ask for confirmation. Without a terminal and without this flag, the command is a dry run.")
    var yes = false

    /// Says on standard error what will happen, and returns only if the operator agrees.
    func ask(_ effect: String) throws(CommandFailure) { try Self.ask(effect, yes: yes) }

    static func ask(_ effect: String, yes: Bool) throws(CommandFailure) {
        AdminOptions.advise([effect])
        if yes { return }
        guard isatty(STDIN_FILENO) == 1 else { throw CommandFailure(.usage, "nothing was done; add --yes to continue") }
        FileHandle.standardError.write(Data("Continue? [y/N] ".utf8))
        guard ["y", "yes"].contains(readLine()?.lowercased()) else {
            throw CommandFailure(.failure, "nothing was done")
        }
    }
}

/// The same question for a command that scripts may run without a flag.
struct TerminalConsent: ParsableArguments {
    @Flag(help: "Do not ask for confirmation on a terminal.")
    var yes = false

    func ask(_ effect: String) throws(CommandFailure) {
        if !yes, isatty(STDIN_FILENO) == 1 { try Consent.ask(effect, yes: false) }
    }
}
