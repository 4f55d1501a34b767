import ArgumentParser
import FluxCore

/// `flux admin address`.
struct AdminAddressCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "address", abstract: "Ban network addresses.", subcommands: [Ls.self, Ban.self, Unban.self])

    struct Ls: AdminJob {
        static let abstract = "List the active bans."
        static let aliases = ["list"]
        @OptionGroup var options: AdminOptions

        func run() async throws {
            show(try await call(.GET, "address-bans"), list: "bans", "address", "expires_at", "reason")
        }
    }

    struct Ban: AdminJob {
        static let abstract = "Reject all requests and new connections from an address."
        static let examples = ["flux admin address ban 192.0.2.0/24 --for 2h --reason spam"]
        @OptionGroup var options: AdminOptions
        @Argument(help: "An IP address, or a network such as 192.0.2.0/24.") var address: String
        @Option(help: "A note for other administrators.") var reason = ""
        @Option(
            name: .customLong("for"), help: ArgumentHelp("How long, such as 2h. Default: permanent.", valueName: "time")
        )
        var time: TimeArgument?

        func run() async throws {
            let body: JSON = ["address": .string(address), "reason": .string(reason), "seconds": JSON(seconds: time)]
            show(try await call(.POST, "address-bans", body: body))
        }
    }

    struct Unban: AdminJob {
        static let abstract = "Remove a ban."
        @OptionGroup var options: AdminOptions
        @Argument(help: "An IP address, or a network such as 192.0.2.0/24.") var address: String

        func run() async throws {
            let answer = try await call(.DELETE, "address-bans", query: ["address": address])
            show(answer, saying: "Unbanned \(address).")
        }
    }
}
