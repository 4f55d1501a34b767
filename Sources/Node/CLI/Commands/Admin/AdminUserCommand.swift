import ArgumentParser
import FluxConfiguration
import FluxCore

/// `flux admin user`.
struct AdminUserCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "user", abstract: "Find, create, edit, lock and delete accounts.",
        subcommands: [
            Find.self, Online.self, Show.self, Create.self, Edit.self, Notice.self, Lock.self, Unlock.self,
            Promote.self, Demote.self, Password.self, Logout.self, Delete.self, AllowGuilds.self, DisallowGuilds.self,
            AdminBulkCommand.self,
        ])

    /// A password comes from a file, because other users of the machine can see a command line.
    struct PasswordSource: ParsableArguments {
        @Option(
            help: ArgumentHelp(
                "A file whose first line is the password; - for standard input. If omitted, one is generated and printed.",
                valueName: "file"), completion: .file())
        var passwordFile: String?

        func read() throws(CommandFailure) -> JSON {
            guard let passwordFile else { return .null }
            if passwordFile == "-" { return .string(readLine() ?? "") }
            return .string(String(try TextFile.read(passwordFile, option: "--password-file").prefix { !$0.isNewline }))
        }

        static func drawn(in answer: JSON) -> [String] {
            answer["password"]?.stringValue.map { ["Password: \($0)"] } ?? []
        }
    }

    struct Find: AdminJob {
        static let abstract = "List accounts, the newest first."
        static let examples = ["flux admin user find ada", "flux admin user find --filter locked"]
        static let aliases = ["ls", "list"]
        @OptionGroup var options: AdminOptions
        @OptionGroup var paging: Paging
        @Argument(help: "Part of a name, email address or home server, an id, or the IP address of a device.") var text:
            String?
        @Option(help: "Only people, bots, administrators, guild_creators, locked or active (within a day).") var filter:
            String?

        func run() async throws {
            let answer = try await call(.GET, "users", query: paging.query(["query": text, "filter": filter]))
            show(answer, list: "users", "id", "username", "email", "bot", "administrator", "locked", "last_seen_at")
        }
    }

    struct Online: AdminJob {
        static let abstract = "List the accounts that are connected to any node."
        @OptionGroup var options: AdminOptions
        @OptionGroup var paging: Paging

        func run() async throws {
            let answer = try await call(.GET, "online", query: paging.query())
            show(answer, list: "users", "id", "username", "bot", "nodes")
            if answer["silent_nodes"]?.arrayValue?.isEmpty == false {
                AdminOptions.advise(["No response from \(AdminText.field("silent_nodes", of: answer))."])
            }
        }
    }

    struct Show: AccountJob {
        static let abstract = "Show an account with its devices, guilds and bots."
        @OptionGroup var target: AccountTarget

        func run() async throws { show(try await call(.GET, "users", user)) }
    }

    struct Create: AdminJob {
        static let abstract = "Create an account, even if registration is closed."
        static let examples = ["flux admin user create ada --administrator"]
        @OptionGroup var options: AdminOptions
        @OptionGroup var source: PasswordSource
        @Argument(help: "2 to 32 of a-z, 0-9, . and _") var username: String
        @Option(help: "Its email address.") var email: String?
        @Flag(help: "Make it an administrator.") var administrator = false

        func run() async throws {
            let body: JSON = [
                "username": .string(username), "password": try source.read(), "email": email.map(JSON.string) ?? .null,
                "administrator": .bool(administrator),
            ]
            options.show(try await call(.POST, "users", body: body)) {
                ["Created \(username)."] + PasswordSource.drawn(in: $0)
            }
        }
    }

    struct Edit: AccountJob {
        static let abstract = "Change a profile. An empty value clears its field."
        @OptionGroup var target: AccountTarget
        @OptionGroup var consent: Consent
        @Option(help: "The username.") var username: String?
        @Option(help: "The display name.") var displayName: String?
        @Option(help: "The email address.") var email: String?
        @Option(help: "The bio (About me).") var bio: String?
        @Option(help: "The pronouns.") var pronouns: String?
        @Flag(help: "Delete the avatar.") var removeAvatar = false
        @Flag(help: "Delete the banner.") var removeBanner = false

        func run() async throws {
            let given: KeyValuePairs<String, String?> = [
                "username": username, "global_name": displayName, "email": email, "bio": bio, "pronouns": pronouns,
                "avatar": removeAvatar ? "" : nil, "banner": removeBanner ? "" : nil,
            ]
            let fields = given.compactMap { key, text in
                text.map { JSONObject.Member(key: key, value: $0.isEmpty && key != "username" ? .null : .string($0)) }
            }
            guard !fields.isEmpty else { throw CommandFailure(.usage, "specify a change, such as --display-name Ada") }
            let (id, name, _) = try await find()
            try consent.ask("This overwrites \(fields.map(\.key).joined(separator: ", ")) of \(name) (\(id)).")
            let answer = try await call(.PATCH, "users", id, "profile", body: .object(JSONObject(fields)))
            show(answer, saying: "Changed the profile of \(name).")
        }
    }

    struct Notice: AccountJob {
        static let abstract = "Show a notice to one person in the web client, until they dismiss it."
        @OptionGroup var target: AccountTarget
        @Argument(help: "Up to 1,000 characters.") var text: String

        func run() async throws {
            let answer = try await call(.POST, "users", user, "notices", body: ["text": .string(text)])
            show(answer, saying: "Sent the notice to \(user).")
        }
    }

    struct Lock: AccountJob {
        static let abstract = "Log a person out and block new logins. Nothing is deleted."
        static let examples = ["flux admin user lock ben --reason spam"]
        @OptionGroup var target: AccountTarget
        @Option(help: "A note for other administrators.") var reason = ""

        func run() async throws {
            try await change(["locked": true, "lock_reason": .string(reason)], saying: "is locked and logged out")
        }
    }

    struct Unlock: AccountJob {
        static let abstract = "Let a locked person log in again."
        @OptionGroup var target: AccountTarget

        func run() async throws { try await change(["locked": false], saying: "can log in") }
    }

    struct Promote: AccountJob {
        static let abstract = "Make a person an administrator."
        @OptionGroup var target: AccountTarget

        func run() async throws { try await change(["administrator": true], saying: "is an administrator") }
    }

    struct Demote: AccountJob {
        static let abstract = "Revoke a person's administrator rights."
        @OptionGroup var target: AccountTarget

        func run() async throws { try await change(["administrator": false], saying: "is not an administrator") }
    }

    struct AllowGuilds: AccountJob {
        static let abstract = "Let a person or bot create guilds while guilds.creation is restricted."
        @OptionGroup var target: AccountTarget

        func run() async throws { try await change(["guild_creator": true], saying: "can create guilds") }
    }

    struct DisallowGuilds: AccountJob {
        static let abstract = "Undo allow-guilds. Existing guilds stay."
        @OptionGroup var target: AccountTarget

        func run() async throws {
            try await change(["guild_creator": false], saying: "has no exception from guilds.creation")
        }
    }

    struct Password: AccountJob {
        static let abstract = "Reset a person's password, and log them out."
        static let examples = ["flux admin user password ben --remove-totp"]
        @OptionGroup var target: AccountTarget
        @OptionGroup var consent: Consent
        @OptionGroup var source: PasswordSource
        @Flag(help: "Also disable their two-factor authentication, and remove their passkeys.") var removeTotp = false

        func run() async throws {
            let (id, name, _) = try await find()
            try consent.ask(
                "This replaces the password of \(name) (\(id)) and logs them out."
                    + (removeTotp ? " It disables their two-factor authentication and removes their passkeys." : ""))
            let answer = try await call(
                .POST, "users", id, "password", body: ["password": source.read(), "remove_totp": .bool(removeTotp)])
            options.show(answer) { ["\(name) has a new password."] + PasswordSource.drawn(in: $0) }
        }
    }

    struct Logout: AccountJob {
        static let abstract = "Log a person out of all devices, or revoke a bot's token."
        @OptionGroup var target: AccountTarget
        @OptionGroup var consent: Consent

        func run() async throws {
            let (id, name, account) = try await find()
            if account["bot"] == true {
                try consent.ask(
                    "This revokes the token of the bot \(name) (\(id)) and removes its interactions endpoint.")
            }
            show(try await call(.POST, "users", id, "logout"), saying: "\(name) is logged out.")
        }
    }

    struct Delete: AccountJob {
        static let abstract = "Permanently delete an account or a bot."
        @OptionGroup var target: AccountTarget
        @OptionGroup var consent: Consent

        func run() async throws {
            let (id, name, account) = try await find()
            let (guilds, bots) = (account["guilds"]?.arrayValue?.count ?? 0, account["bots"]?.arrayValue?.count ?? 0)
            try consent.ask(
                "This permanently deletes \(name) (\(id)), with \(bots) bots and \(guilds) memberships. Messages and files are kept."
            )
            show(try await call(.DELETE, "users", id), saying: "Deleted \(name).")
        }
    }
}
