import ArgumentParser
import FluxConfiguration
import FluxCore
import FluxRuntime
import Foundation

/// `flux config`: looks at a configuration without starting a node.
struct ConfigurationCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "config",
        abstract: "Check or print a node's configuration, and change the settings that all nodes share.",
        subcommands: [Check.self, Print.self, Shared.self, Change.self])

    /// `flux config check`.
    struct Check: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Validate a configuration and list all errors.",
            discussion: "Exit status: 0 if it is valid, otherwise 78. Nothing is started or written."
        ).withExamples(["flux config check", "flux config check --config new.yaml"])

        @OptionGroup var options: ConfigurationOptions

        @Flag(help: "One JSON object: {ok, file, problems: [{place, message}], warnings: []}.")
        var json = false

        func run() throws {
            var problems: [ConfigurationProblem] = []
            var warnings: [String] = []
            do throws(ConfigurationProblems) {
                let loaded = try options.load()
                warnings = loaded.warnings
                problems = Self.unusableFiles(loaded)
            } catch {
                problems = error.problems
            }
            let file = options.foundFile() ?? options.file(ProcessInfo.processInfo.environment)
            if json {
                print(Self.report(file, problems, warnings))
            } else {
                AdminOptions.advise(warnings.map { "warning: " + $0 })
                guard problems.isEmpty else { throw ConfigurationProblems(problems: problems) }
                let missing = options.installedFile().map { "there is no \($0)" } ?? "no file was read"
                print(file.map { "\($0) is valid" } ?? "\(missing); the defaults, variables and options are valid")
            }
            if !problems.isEmpty { throw ExitCode(ExitStatus.configuration.rawValue) }
        }

        /// Finds the configured files that a node could not use.
        private static func unusableFiles(_ loaded: LoadedConfiguration) -> [ConfigurationProblem] {
            do throws(CommandFailure) {
                _ = try ServedCertificate.load(loaded.configuration.tls)
                return []
            } catch {
                let place = loaded.places["tls.cert"] ?? loaded.places["tls.acme.ca_file"] ?? .preset
                return [ConfigurationProblem(place: place, message: error.message)]
            }
        }

        private static func report(_ file: String?, _ problems: [ConfigurationProblem], _ warnings: [String]) -> String
        {
            let listed = problems.map {
                ["place": .string($0.place.description), "message": .string($0.message)] as JSON
            }
            let report: JSON = [
                "ok": .bool(problems.isEmpty), "file": file.map(JSON.string) ?? .null, "problems": .array(listed),
                "warnings": .array(warnings.map(JSON.string)),
            ]
            return String(decoding: report.encoded(), as: UTF8.self)
        }
    }

    /// `flux config print`.
    struct Print: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Print the effective configuration, and where each value comes from.",
            discussion: "Secrets are shown as ***. The cluster overrides the keys that `flux config shared` lists."
        ).withExamples(["flux config print", "flux config print --reference >new.yaml"])

        @OptionGroup var options: ConfigurationOptions

        @Flag(help: "Print the reference file instead: every key with its default and description.")
        var reference = false

        @Flag(help: "Print a table in Markdown: every key with its default and description.")
        var table = false

        func run() throws {
            if table {
                print(ConfigurationPrinter.table(), terminator: "")
            } else if reference {
                print(ConfigurationPrinter.reference(), terminator: "")
            } else {
                let loaded = try options.load()
                options.nameFoundFile()
                AdminOptions.advise(loaded.warnings.map { "warning: " + $0 })
                print(ConfigurationPrinter.effective(loaded), terminator: "")
            }
        }
    }
}
