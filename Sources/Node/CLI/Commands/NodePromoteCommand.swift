import ArgumentParser
import FluxConfiguration

/// `flux node promote`.
struct NodePromoteCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Make a restored copy the real server.",
        discussion: """
            From then on it sends mail, push and bridge traffic, and takes the original's backups over. Stop the original \
            first. The node may be running.
            """)

    @OptionGroup var consent: TerminalConsent
    @OptionGroup var options: ConfigurationOptions

    func run() throws {
        let installation = try options.installation()
        _ = try installation.requireIdentity()
        guard installation.configuration.isRestoredCopy else { return print("this server is the real one already") }
        try consent.ask("This copy takes the original's place and its backups for good. Stop the original first.")
        try RestoredCopy.remove(in: installation.dataDirectory)
        print("this server is now the real one")
    }
}
