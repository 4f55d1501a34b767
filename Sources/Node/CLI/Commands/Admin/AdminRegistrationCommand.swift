import ArgumentParser
import FluxConfiguration
import FluxCore

/// `flux admin registration`.
struct AdminRegistrationCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "registration", abstract: "Approve or reject people who have applied for an account.",
        subcommands: [Ls.self, Show.self, Approve.self, Reject.self])

    struct Ls: AdminJob {
        static let abstract = "List pending registrations, the newest first."
        static let aliases = ["list"]
        @OptionGroup var options: AdminOptions
        @OptionGroup var paging: Paging

        func run() async throws {
            let answer = try await call(.GET, "registrations", query: paging.query())
            show(answer, list: "registrations", "id", "created_at", "username", "address", "inviter_name", "reason")
        }
    }

    struct Show: AdminJob {
        static let abstract = "Show a registration with its whole reason."
        @OptionGroup var options: AdminOptions
        @Argument(help: "A username or an id.") var registration: String

        func run() async throws { show(try await call(.GET, "registrations", registration)) }
    }

    struct Approve: AdminJob {
        static let abstract = "Approve a registration, which creates the account."
        @OptionGroup var options: AdminOptions
        @Argument(help: "A username or an id.") var registration: String

        func run() async throws {
            show(try await call(.POST, "registrations", registration, "approve"), saying: "Approved \(registration).")
        }
    }

    struct Reject: AdminJob {
        static let abstract = "Reject a registration, or all of them."
        @OptionGroup var options: AdminOptions
        @OptionGroup var consent: Consent
        @Argument(help: "A username or an id.") var registration: String?
        @Flag(help: "Reject all pending registrations.") var all = false

        func run() async throws {
            guard all == (registration == nil) else {
                throw CommandFailure(.usage, "specify either a registration or --all")
            }
            guard let registration else { return try await rejectAll() }
            let found = try await call(.GET, "registrations", registration)
            let (id, name) = (AdminText.field("id", of: found), AdminText.field("username", of: found))
            try consent.ask("This rejects the registration of \(name) (\(id)).")
            show(try await call(.DELETE, "registrations", id), saying: "Rejected \(name).")
        }

        /// Whoever applies during the question stays.
        private func rejectAll() async throws {
            let queue = try await call(.GET, "registrations", query: ["limit": "1"])
            guard let newest = queue["registrations"]?.arrayValue?.first else {
                return show(["rejected": 0], saying: "No registration is pending.")
            }
            try consent.ask("This rejects all pending registrations (\(AdminText.field("total", of: queue))).")
            let answer = try await call(.DELETE, "registrations", query: ["through": AdminText.field("id", of: newest)])
            show(answer, saying: "Rejected \(AdminText.field("rejected", of: answer)).")
        }
    }
}
