import ArgumentParser
import FluxConfiguration
import FluxCore
import FluxPlugins
import Foundation
import NIOConcurrencyHelpers

/// The `flux` command.
public struct FluxCommand: AsyncParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "flux",
        abstract: "A chat platform for communities that host it themselves.",
        discussion: """
            A node serves people and bots on one port (default http://127.0.0.1:8080). With no database configured it runs a \
            private Postgres in its data directory, so `flux node run` is enough to try it.

            `flux --generate-completion-script SHELL` prints completions for bash, zsh or fish. The packages install them.

            Exit status:
            \(statuses)
            """,
        version: FluxVersion.text + commit.withLockedValue { $0.map { " (\($0))" } ?? "" },
        subcommands: [
            SetupCommand.self, DoctorCommand.self, BackupCommand.self, RestoreCommand.self, NodeCommand.self,
            ConfigurationCommand.self, PostgresCommand.self, AdminCommand.self, MetricsCommand.self,
            DemoCommand.self, ImportCommand.self, ExportCommand.self, BotCommand.self, PluginCommand.self,
        ])

    /// Set before `configuration` is first read. Only the executable knows it, so that a commit compiles nothing else again.
    private static let commit = NIOLockedValueBox<String?>(nil)

    /// One line a status.
    private static var statuses: String {
        TextTable.lines(ExitStatus.allCases.map { ["", "\($0.rawValue)", $0.meaning] }).joined(separator: "\n")
    }

    /// For the argument parser.
    public init() {}

    /// Parses the process's arguments, runs the command and ends the process with its ``ExitStatus``.
    /// - Parameter commit: the one that the program was built from, if that is known.
    public static func runProcess(commit: String?) async -> Never {
        Self.commit.withLockedValue { $0 = commit }
        TypeMetadata.complete()
        atexit { LogSink.standardError.flush() }
        do {
            if let complaint = CommandSuggestion.complaint(about: Array(CommandLine.arguments.dropFirst()), of: self) {
                throw CommandFailure(.usage, complaint)
            }
            var command = try parseAsRoot()
            if var asynchronous = command as? any AsyncParsableCommand {
                try await asynchronous.run()
            } else {
                try command.run()
            }
            exit(withError: nil)
        } catch let failure as CommandFailure {
            LogSink.standardError.write("flux: \(failure.message)")
            Foundation.exit(failure.status.rawValue)
        } catch let problem as PluginProblem {
            FileHandle.standardError.write(Data("\(problem)\n".utf8))
            Foundation.exit(ExitStatus.failure.rawValue)
        } catch let failure as LoggedFailure {
            Foundation.exit(failure.status.rawValue)
        } catch let problems as ConfigurationProblems {
            LogSink.standardError.write(problems.description)
            Foundation.exit(ExitStatus.configuration.rawValue)
        } catch {
            // A mistyped command line is quoted, with the password that may stand in it.
            let explanation = fullMessage(for: error)
            guard explanation != explanation.withoutCredentials else { exit(withError: error) }
            FileHandle.standardError.write(Data((explanation.withoutCredentials + "\n").utf8))
            Foundation.exit(exitCode(for: error).rawValue)
        }
    }
}
