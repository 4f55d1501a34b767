import ArgumentParser
import FluxCore

/// `flux admin guild`.
struct AdminGuildCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "guild", abstract: "Find, transfer and delete guilds.",
        subcommands: [Find.self, Members.self, Transfer.self, Delete.self, AdminRetentionCommand.self])

    struct Find: AdminJob {
        static let abstract = "List guilds, the newest first."
        @OptionGroup var options: AdminOptions
        @OptionGroup var paging: Paging
        @Argument(help: "Part of a name, or an id.") var text: String?

        func run() async throws {
            let answer = try await call(.GET, "guilds", query: paging.query(["query": text]))
            show(answer, list: "guilds", "id", "name", "owner_name", "member_count", "file_bytes", "created_at")
        }
    }

    struct Members: AdminJob {
        static let abstract = "List a guild's members."
        @OptionGroup var options: AdminOptions
        @OptionGroup var paging: Paging
        @Argument(help: "The guild's id.") var guild: String

        func run() async throws {
            let answer = try await call(.GET, "guilds", guild, "members", query: paging.query())
            show(answer, list: "members", "id", "username", "bot", "joined_at")
        }
    }

    struct Transfer: AdminJob {
        static let abstract = "Make another member the owner."
        @OptionGroup var options: AdminOptions
        @Argument(help: "The guild's id.") var guild: String
        @Argument(help: "A username or an id.") var user: String

        func run() async throws {
            let answer = try await call(.PATCH, "guilds", guild, body: ["owner": .string(user)])
            show(answer, saying: "\(user) owns \(AdminText.field("name", of: answer)).")
        }
    }

    struct Delete: AdminJob {
        static let abstract = "Delete a guild with its messages and files."
        @OptionGroup var options: AdminOptions
        @OptionGroup var consent: Consent
        @Argument(help: "The guild's id.") var guild: String

        func run() async throws {
            let found = try await call(.GET, "guilds", guild)
            let field = { AdminText.field($0, of: found) }
            try consent.ask(
                "This permanently deletes \(field("name")), with \(field("member_count")) memberships, "
                    + "all its messages and \(field("file_bytes")) of files.")
            show(try await call(.DELETE, "guilds", guild), saying: "Deleted \(field("name")).")
        }
    }
}
