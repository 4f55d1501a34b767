import ArgumentParser
import FluxConfiguration
import FluxCore

/// `flux admin report`.
struct AdminReportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report", abstract: "Read and close reports of messages and people.",
        subcommands: [Ls.self, Show.self, Resolve.self, Dismiss.self])

    struct Ls: AdminJob {
        static let abstract = "List reports, the newest first."
        static let aliases = ["list"]
        @OptionGroup var options: AdminOptions
        @OptionGroup var paging: Paging
        @Option(help: "open, resolved or dismissed.") var state = "open"
        @Option(help: "server, or guild for those that wait for moderators.") var queue = "server"

        func run() async throws {
            let answer = try await call(.GET, "reports", query: paging.query(["state": state, "queue": queue]))
            show(
                answer, list: "reports", "id", "created_at", "category", "username", "reporter_name", "guild_name",
                "comment")
        }
    }

    struct Show: AdminJob {
        static let abstract = "Show a report with its copy of the message."
        @OptionGroup var options: AdminOptions
        @Argument(help: "The report's id.") var report: String

        func run() async throws { show(try await call(.GET, "reports", report)) }
    }

    struct Resolve: AdminJob {
        static let abstract = "Close a report as resolved."
        @OptionGroup var options: AdminOptions
        @OptionGroup var consent: Consent
        @Argument(help: "The report's id.") var report: String
        @Option(help: "A note for other administrators.") var note: String?
        @Flag(help: "Also delete the reported message.") var deleteMessage = false

        func run() async throws {
            if deleteMessage {
                let found = try await call(.GET, "reports", report)
                guard let channel = found["channel_id"]?.stringValue, let message = found["message_id"]?.stringValue
                else { throw CommandFailure(.usage, "this report is about a person, not a message") }
                try consent.ask(
                    "This permanently deletes the message \(message) from \(AdminText.field("username", of: found)).")
                _ = try await call(.DELETE, "channels", channel, "messages", message)
            }
            let body: JSON = ["state": "resolved", "note": note.map(JSON.string) ?? .null]
            show(try await call(.PATCH, "reports", report, body: body), saying: "The report is resolved.")
        }
    }

    struct Dismiss: AdminJob {
        static let abstract = "Close a report that needs no action."
        @OptionGroup var options: AdminOptions
        @Argument(help: "The report's id.") var report: String
        @Option(help: "A note for other administrators.") var note: String?

        func run() async throws {
            let body: JSON = ["state": "dismissed", "note": note.map(JSON.string) ?? .null]
            show(try await call(.PATCH, "reports", report, body: body), saying: "The report is dismissed.")
        }
    }
}
