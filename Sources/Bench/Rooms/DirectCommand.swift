import ArgumentParser
import FluxCore

/// `flux-bench dm`: pairs of people who write direct messages.
struct DirectCommand: LoadSubcommand {
    static let configuration = CommandConfiguration(
        commandName: "dm", abstract: "Pairs of people who write direct messages.",
        discussion: """
            Like rooms. Each person opens a DM with another of the same guild.
            """)

    @OptionGroup var load: LoadOptions

    @Option(help: "Messages a second in all DMs together; several, with commas between, are steps.")
    var rate = RateList(rates: [500])

    func runLoad() async throws {
        let settings = try load.settings()
        let people = try await LoadPlan.everybody(try load.roster(), sessions: load.sessions).people
            .withDirectMessages(keepingChannels: false, settings)
        try await LoadCommand.run(
            "dm", load, try LoadPlan.everybody(Roster(people: people), sessions: nil), settings, steps: rate)
    }
}

extension [Person] {
    /// Opens a DM for each pair within a guild, from both sides so that READY lists it.
    func withDirectMessages(keepingChannels: Bool, _ settings: LoadSettings) async throws -> [Person] {
        Notices.say("opening direct conversations")
        var people = self
        if !keepingChannels { for index in indices { people[index].channels = [] } }
        try await LoadRun.preparing(settings) { run in
            for guild in Dictionary(grouping: indices, by: { self[$0].guilds.first }).values {
                for seat in guild.indices where seat ^ 1 < guild.count {
                    let body: JSON = ["recipient_id": .string(String(self[guild[seat ^ 1]].id))]
                    let channel = try await run.require(
                        RESTRequest(
                            method: .POST, path: "/api/v10/users/@me/channels", token: self[guild[seat]].token,
                            body: body.encoded()))
                    if let id = channel["id"]?.snowflakeValue { people[guild[seat]].channels.append(id.rawValue) }
                }
            }
        }
        return people
    }
}
