import ArgumentParser
import FluxConfiguration
import FluxCore

/// `flux admin guild`.
struct AdminGuildCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "guild", abstract: "Find, allow, transfer and delete guilds.",
        subcommands: [
            Find.self, Members.self, Allow.self, Disallow.self, Transfer.self, Delete.self, AdminRetentionCommand.self,
        ])

    struct Find: AdminJob {
        static let abstract = "List guilds, the newest first."
        static let aliases = ["ls", "list"]
        @OptionGroup var options: AdminOptions
        @OptionGroup var paging: Paging
        @Argument(help: "Part of a name, or an id.") var text: String?
        @Flag(inversion: .prefixedNo, help: "Only guilds whose invites make accounts, or only the others.") var allowed:
            Bool?

        func run() async throws {
            let answer = try await call(
                .GET, "guilds", query: paging.query(["query": text, "allowed": allowed?.description]))
            show(
                answer, list: "guilds", "id", "name", "owner_name", "member_count", "file_bytes", "allowed",
                "created_at")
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

    struct Allow: AdminJob {
        static let abstract = "Let a guild's invites make accounts while registration is by invitation."
        @OptionGroup var options: AdminOptions
        @Argument(help: "The guild's id.") var guild: String

        func run() async throws {
            let answer = try await call(.PUT, "guilds", guild, "allowed")
            show(answer, saying: "Invites to \(AdminText.field("name", of: answer)) make accounts.")
        }
    }

    struct Disallow: AdminJob {
        static let abstract = "Stop a guild's invites from making accounts. They still work for people who have one."
        @OptionGroup var options: AdminOptions
        @Argument(help: "The guild's id.") var guild: String

        func run() async throws {
            let answer = try await call(.DELETE, "guilds", guild, "allowed")
            show(
                answer,
                saying:
                    "Invites to \(AdminText.field("name", of: answer)) make no accounts while registration is by invitation."
            )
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
            let found: JSON
            do { found = try await call(.GET, "guilds", guild) } catch let failure as CommandFailure {
                // A guild that its owner has deleted is not found. An outage must not pass for that.
                guard failure.status == .failure else { throw failure }
                try consent.ask("This permanently deletes guild \(guild), even if its owner could still restore it.")
                return show(try await call(.DELETE, "guilds", guild), saying: "Deleted guild \(guild).")
            }
            let field = { AdminText.field($0, of: found) }
            try consent.ask(
                "This permanently deletes \(field("name")), with \(field("member_count")) memberships, "
                    + "all its messages and \(field("file_bytes")) of files.")
            show(try await call(.DELETE, "guilds", guild), saying: "Deleted \(field("name")).")
        }
    }
}
