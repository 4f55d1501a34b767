import ArgumentParser
import FluxCore

/// `flux-bench rest`: messages created by REST, as fast as the server answers.
struct RESTCommand: LoadSubcommand {
    static let configuration = CommandConfiguration(
        commandName: "rest", abstract: "Messages created by REST, as fast as the server answers.",
        discussion: """
            Nobody listens, and only the statuses are checked. `rooms --via rest` audits such sends at a fixed rate.
            """)

    @OptionGroup var load: LoadOptions

    @Option(help: "Requests that are in flight at a time.")
    var width = 64

    func validate() throws {
        guard (1...4_096).contains(width) else { throw ValidationError("--width: 1 to 4096") }
    }

    func runLoad() async throws {
        let people = try LoadPlan.everybody(try load.roster(), sessions: load.sessions).people
        let body: JSON = ["content": .string(String(repeating: "x", count: load.size))]
        try await RequestLoad(concurrency: width) { people[$1 % people.count].request("messages", body) }.measure(
            "rest", load)
    }
}
