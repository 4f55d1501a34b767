import ArgumentParser
import FluxCore

/// `flux admin message`.
struct AdminMessageCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "message", abstract: "Delete old messages.", subcommands: [Clean.self])

    struct Clean: AdminJob {
        static let abstract = "Delete messages by age, with their files."
        static let examples = ["flux admin message clean --older-than 365d --user ben"]
        @OptionGroup var options: AdminOptions
        @OptionGroup var consent: Consent
        @Option(help: ArgumentHelp("The age, such as 365d.", valueName: "time")) var olderThan: TimeArgument
        @Option(help: "Only messages from this username or id.") var user: String?
        @Option(help: "Only messages in the guild with this id.") var guild: String?
        @Option(help: "Only messages in the channel or thread with this id.") var channel: String?
        @Flag(help: "Delete pinned messages too.") var includePinned = false

        func run() async throws {
            var query: [String: String?] = [
                "older_than_seconds": String(olderThan.seconds), "user": user, "guild_id": guild, "channel_id": channel,
                "include_pinned": String(includePinned),
            ]
            let found = try await call(.GET, "messages", query: query)
            guard found["count"] != 0 else { return show(["deleted": 0], saying: "No messages match.") }
            let count = { (found["exact"] == true ? "" : "at least ") + AdminText.field($0, of: found) }
            try consent.ask(
                "This permanently deletes \(count("count")) messages and their files, \(count("direct_count")) of them in DMs. "
                    + (includePinned ? "Pinned messages are deleted too." : "Pinned messages are kept."))
            // Messages that come of age while the question waits were not counted, so they stay.
            query["before"] = found["before"]?.stringValue
            var deleted = 0
            while true {
                let step = try await call(.DELETE, "messages", query: query)
                deleted += step["deleted"]?.intValue ?? 0
                guard let cursor = step["cursor"]?.stringValue else { break }
                query["cursor"] = cursor
                AdminOptions.advise(["\(deleted) of \(count("count"))"])
            }
            show(["deleted": JSON(deleted)], saying: "Deleted \(deleted) messages.")
        }
    }
}
