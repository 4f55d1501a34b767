import ArgumentParser
import FluxConfiguration
import FluxCore
import FluxPlugins
import Foundation

/// `flux plugin`.
struct PluginCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plugin", abstract: "Write, test and install plugins.",
        discussion: """
            A plugin is a folder with plugin.yaml and main.lua. `dev` and `test` start a temporary server of their own. \
            `install`, `list` and `remove` call a running node through its admin port.
            """,
        subcommands: [New.self, Dev.self, Test.self, Install.self, List.self, Remove.self])

    struct New: ParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Create a folder with a working plugin and its test.")
            .withExamples(["flux plugin new dice-roller"])

        @Argument(help: "The folder to create. Its name becomes the plugin's id, such as dice-roller.")
        var name: PluginFolder

        func run() throws {
            try name.create()
            print(
                """
                Created \(name.path) with plugin.yaml, main.lua and test.lua.
                Try it:   flux plugin dev \(name.path)
                Test it:  flux plugin test \(name.path)
                """)
        }
    }

    struct Dev: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Try a plugin on a temporary server, which reloads it when you save.",
            discussion: "Prints how to log in, and then the plugin's log. Ctrl-C stops the server and deletes its data."
        )

        @Argument(help: "The plugin's folder.", completion: .directory)
        var folder = PluginFolder(argument: ".")

        @Option(help: "The port on 127.0.0.1. If omitted, a free one is used.")
        var port: UInt16?

        func run() async throws {
            let code = try await PluginCode(checking: folder.read())
            try await TemporaryNode.run(["listen": "127.0.0.1:\(port ?? 0)"]) { [folder] node in
                try await PluginDevelopment(of: code, on: node).watch(folder)
            }
        }
    }

    struct Test: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Run a plugin's test.lua against a temporary server.",
            discussion: "Each test has a new guild. The exit status is 0 if all pass."
        ).withExamples(["flux plugin test dice-roller"])

        @Argument(help: "The folders of plugins.", completion: .directory)
        var folders = [PluginFolder(argument: ".")]

        @Option(help: ArgumentHelp("Run only the tests whose name contains this text.", valueName: "text"))
        var filter: String?

        @Option(help: ArgumentHelp("How long a test waits for something to happen.", valueName: "seconds"))
        var timeout: UInt16 = 10

        func run() async throws {
            var suites: [PluginTestSuite] = []
            for folder in folders { suites.append(try await PluginTestSuite(folder, filter: filter)) }
            let count = suites.map(\.names.count).reduce(0, +)
            guard count > 0 else { throw CommandFailure(.usage, "no test's name contains the text of --filter") }
            // Tests make accounts and guilds faster than people may.
            let settings = ["rate_limits.enabled": "off", "outgoing.allowed_networks": TestPages.host]
            let passed = try await TemporaryNode.run(settings) { [suites, timeout] node in
                var passed = 0
                for suite in suites { passed += try await suite.run(on: node, timeout: Int(timeout)) }
                return passed
            }
            guard let passed else { throw CommandFailure(.failure, "the tests were interrupted") }
            print("\(passed) passed, \(count - passed) failed")
            guard passed == count else { throw ExitCode.failure }
        }
    }

    struct Install: AdminJob {
        static let abstract = "Add a plugin to the server, or update it. Each guild decides whether to turn it on."
        static let examples = ["flux plugin install dice-roller"]
        @OptionGroup var options: AdminOptions
        @Flag(help: "Do not ask before a downgrade, or before replacing a plugin that has another name.")
        var yes = false
        @Argument(help: "The plugin's folder, or a ZIP or tar.gz file of it.", completion: .file())
        var folder = PluginFolder(argument: ".")

        func run() async throws {
            let code = try await PluginCode(checking: folder.readOrUnpack())
            let manifest = code.manifest
            let plugins = try await call(.GET, "plugins").elements("plugins")
            if let current = plugins.first(where: { $0.text("id") == manifest.id }) {
                try confirm(replacing: current, with: manifest)
            }
            let answer = try await call(.PUT, "plugins", manifest.id, body: code.upload)
            let replaced = answer["replaces_bundled"] == true ? " in place of the bundled plugin" : ""
            let rights = [
                ("permissions", manifest.permissions.names), ("events", manifest.eventNames),
                ("hosts", manifest.hosts),
            ]
            options.show(answer) { _ in
                ["Installed \(manifest.id) \(manifest.version)\(replaced)."]
                    + TextTable.lines(rights.map { ["", $0, $1.isEmpty ? "none" : $1.joined(separator: ", ")] })
                    + ["Owners find it in Community settings, Plugins."]
            }
        }

        private func confirm(replacing current: JSON, with manifest: PluginManifest) throws(CommandFailure) {
            let isDowngrade = PluginVersion.isOlder(manifest.version, than: current.text("version"))
            guard isDowngrade || manifest.name != current.text("name") else { return }
            let former = "\(AdminText.field("name", of: current)) \(AdminText.field("version", of: current))"
            // A script is only warned, so that it needs no flag.
            try Consent.ask(
                "This replaces \(former) with \(manifest.name) \(manifest.version), which "
                    + (isDowngrade ? "is older" : "has another name") + " and takes over its settings and data. "
                    + "Guilds that use it: \(AdminText.field("guild_count", of: current)).",
                yes: yes || isatty(STDIN_FILENO) != 1)
        }
    }

    struct List: AdminJob {
        static let abstract = "List the server's plugins, with how many guilds use each."
        static let aliases = ["ls"]
        @OptionGroup var options: AdminOptions

        func run() async throws {
            show(try await call(.GET, "plugins"), list: "plugins", "id", "name", "version", "bundled", "guild_count")
        }
    }

    struct Remove: AdminJob {
        static let abstract = "Remove an installed plugin, with its settings and data in all guilds."
        static let aliases = ["rm"]
        @OptionGroup var options: AdminOptions
        @OptionGroup var consent: Consent
        @Argument(help: "The plugin's id.") var id: String

        func run() async throws {
            let plugin = try await call(.GET, "plugins").elements("plugins").first { $0["id"]?.stringValue == id }
            guard let plugin else { throw CommandFailure(.failure, "there is no such plugin; see `flux plugin list`") }
            guard plugin["bundled"] != true else {
                throw CommandFailure(.failure, "\(id) comes with Flux and cannot be removed")
            }
            let effect =
                plugin["replaces_bundled"] == true
                ? "This goes back to the bundled \(id), and keeps its settings and data."
                : "This deletes \(id), with its settings and data in all guilds."
            try consent.ask("\(effect) Guilds that use it: \(AdminText.field("guild_count", of: plugin)).")
            show(try await call(.DELETE, "plugins", id), saying: "Removed \(id).")
        }
    }
}
