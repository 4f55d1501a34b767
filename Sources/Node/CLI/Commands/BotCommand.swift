import ArgumentParser
import FluxBotRun
import FluxOutgoing

/// `flux bot`.
struct BotCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bot", abstract: "Run programs that were written for Discord.", subcommands: [Run.self])

    /// `flux bot run`.
    struct Run: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "run",
            abstract: "Run a Discord bot or tool, unchanged, against a Flux server.",
            usage: "flux bot run --server <url> -- <command> ...",
            discussion: """
                Answers for Discord's host names to this one program and its children, and passes their requests to the server. \
                Signals reach the program, and its exit status is this command's. As with `env`, 125 means that this command \
                failed, 126 that the program cannot be run, and 127 that it was not found.
                """
        ).withExamples(["flux bot run --server https://chat.example.org -- python3 bot.py"])

        @Option(help: ArgumentHelp("The server's address, such as https://chat.example.org.", valueName: "url"))
        var server: String

        @Argument(parsing: .postTerminator, help: "The program and its arguments.")
        var command: [String] = []

        func run() async throws {
            guard let address = WebAddress(server), address.target == "/" else {
                throw ValidationError("--server takes an http or https address without a path.")
            }
            guard !DiscordHosts.contains(address.host) else {
                throw ValidationError("--server takes the address of a Flux server, not one of Discord.")
            }
            guard !command.isEmpty else { throw ValidationError("Name the program to run after --.") }
            await BotRunner(server: address, command: command).runAndExit()
        }
    }
}
