import ArgumentParser
import FluxCore
import FluxRuntime

extension ConfigurationCommand {
    /// `flux config shared`.
    struct Shared: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show the settings that all nodes share.")

        @OptionGroup var options: AdminOptions

        func run() async throws {
            options.show(try await options.client().call(.GET, ClusterRoutes.root + "/settings")) { answer in
                let rows = (answer["settings"]?.arrayValue ?? []).map { setting in
                    ["key", "value", "default"].map { setting[$0]?.stringValue ?? "" }
                }
                return TextTable.lines([["KEY", "VALUE", "DEFAULT"]] + rows)
            }
        }
    }

    /// `flux config set`.
    struct Change: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "set", abstract: "Change a shared setting on all nodes, while they run.",
            discussion: """
                It takes effect within a second and persists across restarts. Editing the key in one node's configuration \
                and restarting that node does the same.
                """
        ).withExamples(["flux config set auth.registration invitation"])

        @OptionGroup var options: AdminOptions

        @Argument(help: "A key that `flux config shared` lists.")
        var key: String

        @Argument(help: "Its new value.")
        var value: String

        func run() async throws {
            let answer = try await options.client().call(
                .POST, ClusterRoutes.root + "/settings", body: ["key": .string(key), "value": .string(value)])
            options.show(answer) { ["\(key): \($0["value"]?.stringValue ?? "")"] }
        }
    }
}
