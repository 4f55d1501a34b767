import ArgumentParser
import FluxConfiguration
import FluxCore

/// The commands about the server as a whole.
extension AdminCommand {
    struct Stats: AdminJob {
        static let abstract = "Show server statistics."
        @OptionGroup var options: AdminOptions

        func run() async throws { show(try await call(.GET, "statistics")) }
    }

    struct Announce: AdminJob {
        static let abstract = "Show an announcement to everyone in the web client."
        static let examples = ["flux admin announce \"We restart at 18:00.\" --for 2h"]
        @OptionGroup var options: AdminOptions
        @Argument(help: "The new announcement. If omitted, the current one is shown.") var text: String?
        @Option(
            name: .customLong("for"),
            help: ArgumentHelp("How long, such as 2h. Default: until it is cleared.", valueName: "time")) var time:
            TimeArgument?
        @Flag(help: "Remove the announcement.") var clear = false

        func run() async throws { try await change("announcement", text, for: time, clears: clear) }
    }

    struct LogLevel: AdminJob {
        static let abstract = "Temporarily change the log level of all nodes."
        static let examples = ["flux admin log-level debug --for 10m"]
        @OptionGroup var options: AdminOptions
        @Argument(
            help: "trace, debug, info, notice, warning, error or critical. If omitted, the current override is shown.")
        var level: String?
        @Option(name: .customLong("for"), help: ArgumentHelp("How long, such as 2h. Default: 1h.", valueName: "time"))
        var time: TimeArgument?
        @Flag(help: "Reset to each node's logging.level.") var clear = false

        func run() async throws { try await change("log-level", level, for: time, clears: clear) }
    }
}

extension AdminJob {
    /// Sets, clears or shows a temporary setting.
    fileprivate func change(_ name: String, _ text: String?, for time: TimeArgument?, clears: Bool) async throws {
        let answer: JSON
        if let text {
            guard !clears else { throw CommandFailure(.usage, "--clear takes no value") }
            answer = try await call(.PUT, name, body: ["text": .string(text), "seconds": JSON(seconds: time)])
        } else {
            guard time == nil else { throw CommandFailure(.usage, "--for needs a new value") }
            answer = try await call(clears ? .DELETE : .GET, name)
        }
        show(answer)
    }
}
