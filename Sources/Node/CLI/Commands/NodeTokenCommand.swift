import ArgumentParser
import FluxConfiguration
import FluxCore
import FluxRuntime
import FluxSecurity

/// `flux node token`: what lets new nodes in.
struct NodeTokenCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "token",
        abstract: "Create, list and revoke join tokens.",
        subcommands: [Create.self, List.self, Revoke.self])

    /// `flux node token create`.
    struct Create: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Create a token that lets one node join.",
            discussion: """
                Prints the token on standard output, and instructions on standard error. The token identifies the cluster \
                and its certificate authority. It can be used once, until it expires, and cannot be shown again.
                """
        ).withExamples(["flux node token create --ttl 10m >token.txt"])

        @OptionGroup var options: AdminOptions

        @Option(help: "How long it is valid: 1s to 30d (s, m, h or d).")
        var ttl = TimeText.text(.seconds(JoinToken.defaultLifetimeSeconds))

        private var seconds: Int? {
            TimeText.parse(ttl).map { Int($0.components.seconds) }.flatMap {
                ClusterAdministration.tokenLifetimes.contains($0) ? $0 : nil
            }
        }

        mutating func validate() throws {
            guard seconds != nil else { throw ValidationError("--ttl \(ttl): expected a duration from 1s to 30d") }
        }

        func run() async throws {
            let answer = try await options.client().call(
                .POST, ClusterRoutes.root + "/tokens", body: ["ttl_seconds": JSON(seconds ?? 0)])
            if !options.json {
                AdminOptions.advise([
                    "Lets one node join until \(TextTable.moment(answer["expires_at"])):",
                    "  flux node join \(answer["address"]?.stringValue ?? "") --token TOKEN --cluster-listen ADDRESS:PORT",
                    "",
                ])
            }
            options.show(answer) { [$0["token"]?.stringValue ?? ""] }
        }
    }

    /// `flux node token ls`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "ls", abstract: "List the unused, used and expired tokens.", aliases: ["list"])

        @OptionGroup var options: AdminOptions

        func run() async throws {
            let answer = try await options.client().call(.GET, ClusterRoutes.root + "/tokens")
            options.show(answer) { answer in
                let rows = (answer["tokens"]?.arrayValue ?? []).map { token in
                    [
                        token["id"]?.stringValue ?? "", token["state"]?.stringValue ?? "",
                        TextTable.moment(token["created_at"]), TextTable.moment(token["expires_at"]),
                        token["used_by"]?.stringValue ?? "-",
                    ]
                }
                return TextTable.lines([["ID", "STATE", "CREATED", "EXPIRES", "USED BY"]] + rows)
            }
        }
    }

    /// `flux node token revoke`.
    struct Revoke: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Revoke a token.",
            discussion: "A node that joined with it stays a member. Revoking a token twice is not an error.")

        @OptionGroup var options: AdminOptions

        @Argument(help: "Its id, as `flux node token ls` shows it, or the token itself.")
        var token: String

        func run() async throws {
            // An id as it is: nothing in it needs escaping, and what does is neither an id nor a token.
            guard token.utf8.allSatisfy({ $0.isAlphanumeric || $0.isOne(of: "-_") }), !token.isEmpty else {
                throw CommandFailure(.usage, "\(token): not a token or a token id (`flux node token ls`)")
            }
            let answer = try await options.client().call(.DELETE, ClusterRoutes.root + "/tokens/\(token)")
            options.show(answer) { answer in
                [answer["revoked"]?.boolValue == true ? "revoked" : "no such token"]
            }
        }
    }
}
