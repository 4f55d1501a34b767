import ArgumentParser
import FluxCore

/// `flux admin user`.
struct AdminUserCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "user", abstract: "Find, make, lock and delete accounts.",
        subcommands: [
            Find.self, Show.self, Create.self, Lock.self, Unlock.self, Promote.self, Demote.self, Password.self,
            Logout.self, Delete.self,
        ])

    /// A password comes from a file, because other users of the machine can see a command line.
    struct PasswordSource: ParsableArguments {
        @Option(
            help: ArgumentHelp(
                "A file whose first line is the password; - for standard input. Without it, one is drawn and shown.",
                valueName: "file"), completion: .file())
        var passwordFile: String?

        func read() throws(CommandFailure) -> JSON {
            guard let passwordFile else { return .null }
            if passwordFile == "-" { return .string(readLine() ?? "") }
            do {
                return .string(String(try TextFile.read(passwordFile).prefix { !$0.isNewline }))
            } catch {
                throw CommandFailure(.usage, "--password-file: \(error.reason)")
            }
        }

        static func drawn(in answer: JSON) -> [String] {
            answer["password"]?.stringValue.map { ["Password: \($0)"] } ?? []
        }
    }

    struct Find: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List accounts, the newest first.")

        @OptionGroup var options: AdminOptions
        @OptionGroup var paging: Paging
        @Argument(help: "Part of a name or e-mail address, an id, or the IP address of a login.") var text: String?
        @Option(help: "Only people, bots, administrators, locked or active (within a day).") var filter: String?

        func run() async throws {
            let answer = try await options.call(.GET, "users", query: paging.query(["query": text, "filter": filter]))
            options.show(
                answer, list: "users", "id", "username", "email", "bot", "administrator", "locked", "last_seen_at")
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show an account with its logins, guilds and bots.")

        @OptionGroup var options: AdminOptions
        @Argument(help: "A username or an id.") var user: String

        func run() async throws {
            options.show(try await options.call(.GET, "users", user), AdminText.record)
        }
    }

    struct Create: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Make an account, also while registration is closed.")

        @OptionGroup var options: AdminOptions
        @OptionGroup var source: PasswordSource
        @Argument(help: "2 to 32 of a-z, 0-9, . and _") var username: String
        @Option(help: "Its e-mail address.") var email: String?
        @Flag(help: "Let it administer the server.") var administrator = false

        func run() async throws {
            let body: JSON = [
                "username": .string(username), "password": try source.read(), "email": email.map(JSON.string) ?? .null,
                "administrator": .bool(administrator),
            ]
            options.show(try await options.call(.POST, "users", body: body)) {
                ["Made \(username)."] + PasswordSource.drawn(in: $0)
            }
        }
    }

    struct Lock: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Log a person out and refuse their logins. Nothing is deleted.")

        @OptionGroup var options: AdminOptions
        @Argument(help: "A username or an id.") var user: String
        @Option(help: "A note for other administrators.") var reason = ""

        func run() async throws {
            let answer = try await options.call(
                .PATCH, "users", user, body: ["locked": true, "lock_reason": .string(reason)])
            options.show(answer, saying: "\(user) is locked and logged out.")
        }
    }

    struct Unlock: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Let a locked person log in again.")

        @OptionGroup var options: AdminOptions
        @Argument(help: "A username or an id.") var user: String

        func run() async throws {
            let answer = try await options.call(.PATCH, "users", user, body: ["locked": false])
            options.show(answer, saying: "\(user) can log in.")
        }
    }

    struct Promote: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Let a person administer the server.")

        @OptionGroup var options: AdminOptions
        @Argument(help: "A username or an id.") var user: String

        func run() async throws {
            let answer = try await options.call(.PATCH, "users", user, body: ["administrator": true])
            options.show(answer, saying: "\(user) is an administrator.")
        }
    }

    struct Demote: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Take the right to administer the server.")

        @OptionGroup var options: AdminOptions
        @Argument(help: "A username or an id.") var user: String

        func run() async throws {
            let answer = try await options.call(.PATCH, "users", user, body: ["administrator": false])
            options.show(answer, saying: "\(user) is no administrator.")
        }
    }

    struct Password: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Give a person a new password, and log them out.")

        @OptionGroup var options: AdminOptions
        @OptionGroup var consent: Consent
        @OptionGroup var source: PasswordSource
        @Argument(help: "A username or an id.") var user: String
        @Flag(help: "Also switch off their second factor.") var removeTotp = false

        func run() async throws {
            let account = try await options.call(.GET, "users", user)
            let (id, name) = (AdminText.field("id", of: account), AdminText.field("username", of: account))
            try consent.ask(
                "This replaces the password of \(name) (\(id)) and ends their logins."
                    + (removeTotp ? " It removes their second factor." : ""))
            let answer = try await options.call(
                .POST, "users", id, "password", body: ["password": source.read(), "remove_totp": .bool(removeTotp)])
            options.show(answer) { ["\(name) has a new password."] + PasswordSource.drawn(in: $0) }
        }
    }

    struct Logout: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "End all logins of a person, or void a bot's token.")

        @OptionGroup var options: AdminOptions
        @OptionGroup var consent: Consent
        @Argument(help: "A username or an id.") var user: String

        func run() async throws {
            let account = try await options.call(.GET, "users", user)
            let (id, name) = (AdminText.field("id", of: account), AdminText.field("username", of: account))
            if account["bot"] == true { try consent.ask("This voids the token of the bot \(name) (\(id)).") }
            options.show(try await options.call(.POST, "users", id, "logout"), saying: "\(name) is logged out.")
        }
    }

    struct Delete: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Delete an account or a bot for good.")

        @OptionGroup var options: AdminOptions
        @OptionGroup var consent: Consent
        @Argument(help: "A username or an id.") var user: String

        func run() async throws {
            let account = try await options.call(.GET, "users", user)
            let (id, name) = (AdminText.field("id", of: account), AdminText.field("username", of: account))
            let (guilds, bots) = (account["guilds"]?.arrayValue?.count ?? 0, account["bots"]?.arrayValue?.count ?? 0)
            try consent.ask(
                "This deletes \(name) (\(id)) for good, with \(bots) bots and \(guilds) memberships. Messages and files stay."
            )
            options.show(try await options.call(.DELETE, "users", id), saying: "Deleted \(name).")
        }
    }
}
