import ArgumentParser
import FluxConfiguration
import FluxCore

/// `flux admin user bulk`.
struct AdminBulkCommand: AdminJob {
    enum Action: String, CaseIterable, ExpressibleByArgument {
        case list, lock, unlock, delete

        init?(argument: String) { self.init(rawValue: argument == "ls" ? "list" : argument) }
    }

    /// An ISO 8601 time, or a duration that counts back from now.
    struct Moment: ExpressibleByArgument {
        let time: Timestamp

        init?(argument: String) {
            let ago = TimeArgument(argument: argument).map { Timestamp.now().adding(seconds: -Int64($0.seconds)) }
            guard let time = ago ?? Timestamp(iso8601: argument) else { return nil }
            self.time = time
        }
    }

    static let abstract = "List, lock or delete a wave of accounts, by their registration. Administrators are left out."
    static let configuration = CommandConfiguration(commandName: "bulk", abstract: abstract).withExamples([
        "flux admin user bulk list --since 2h", "flux admin user bulk lock --since 2h --except ben",
    ])
    /// Accounts of one request.
    private static let batch = 20

    @OptionGroup var options: AdminOptions
    @OptionGroup var consent: Consent
    @Argument(help: "What to do with them.") var action: Action
    @Option(help: ArgumentHelp("Registered from then on: 2h (ago), or 2026-05-01T18:00Z.", valueName: "time"))
    var since: Moment?
    @Option(help: ArgumentHelp("Registered before then.", valueName: "time")) var until: Moment?
    @Option(help: "Registered from this IP address or network, in the last 30 days.") var address: String?
    @Option(help: "Registered by this invite code or link, in the last 30 days.") var invite: String?
    @Option(help: ArgumentHelp("Leave out this username or id. May be repeated.", valueName: "user")) var except:
        [String] = []
    @Option(help: "A note on each lock, for other administrators.") var reason = ""

    func run() async throws {
        let found = try await find()
        let users = found.elements("users")
        let table = AdminText.table(
            users, ["id", "username", "created_at", "address", "invite", "locked", "lock_reason"])
        let rest = found["has_more"] == true ? ["Older accounts match too. Reach them with --until."] : []
        guard action != .list else { return options.show(found) { _ in table + rest } }
        guard !users.isEmpty else { return show(["done": 0, "skipped": []], saying: "No accounts match.") }
        AdminOptions.advise(table + rest)
        try consent.ask(
            action == .delete
                ? "This permanently deletes these \(users.count) accounts and their bots. Owners of guilds are only locked. Messages and files are kept."
                : "This \(action)s these \(users.count) accounts.")
        var skipped: [JSON] = []
        for start in stride(from: 0, to: users.count, by: Self.batch) {
            if start > 0 { AdminOptions.advise(["\(start) of \(users.count)"]) }
            let ids = users[start...].prefix(Self.batch).map { $0["id"] ?? .null }
            let body: JSON = ["action": .string(action.rawValue), "user_ids": .array(ids), "reason": .string(reason)]
            skipped += try await call(.POST, "bulk", "users", body: body).elements("skipped")
        }
        let (done, verb) = (
            users.count - skipped.count, action == .delete ? "Deleted" : action == .lock ? "Locked" : "Unlocked"
        )
        options.show(["done": JSON(done), "skipped": .array(skipped)]) { _ in
            ["\(verb) \(done) accounts."]
                + (skipped.isEmpty ? [] : ["Skipped:"] + AdminText.table(skipped, ["id", "reason"]))
        }
    }

    /// Each exception is looked up, so that a mistyped one stops the command.
    private func find() async throws -> JSON {
        var spared: Set<String> = []
        for name in except { spared.insert(AdminText.field("id", of: try await call(.GET, "users", name))) }
        let found = try await call(
            .GET, "bulk", "users",
            query: ["since": since?.time.iso8601, "until": until?.time.iso8601, "address": address, "invite": invite])
        let users = found.elements("users").filter { !spared.contains(AdminText.field("id", of: $0)) }
        return found.overlaid(with: ["users": .array(users)])
    }
}
