import ArgumentParser
import FluxCore

/// `flux admin home`.
struct AdminHomeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "home", abstract: "List and rename people's home servers.", subcommands: [Ls.self, Rename.self])

    struct Ls: AdminJob {
        static let abstract = "List the home servers, with how many accounts have no other way to log in."
        static let aliases = ["list"]
        @OptionGroup var options: AdminOptions

        func run() async throws {
            show(try await call(.GET, "homes"), list: "homes", "origin", "accounts", "dependent_accounts")
        }
    }

    struct Rename: AdminJob {
        static let abstract =
            "Follow a home server to its new address. Whoever runs that address can then log in as its people."
        @OptionGroup var options: AdminOptions
        @Argument(help: "The former address, such as old.example.") var from: String
        @Argument(help: "The new address.") var to: String

        func run() async throws {
            let answer = try await call(.POST, "homes", "rename", body: ["from": .string(from), "to": .string(to)])
            let (count, skipped) = (
                answer["renamed"]?.intValue ?? 0, answer.elements("skipped").compactMap(\.stringValue)
            )
            let rest = skipped.map {
                "Skipped \($0), who has made a second account under the new address. Delete that one, and repeat this."
            }
            let result =
                count + skipped.count == 0
                ? "No account has the home \(from). See `flux admin home ls`."
                : "Accounts that now have the home \(to): \(count)."
            options.show(answer) { _ in [result] + rest }
        }
    }
}
