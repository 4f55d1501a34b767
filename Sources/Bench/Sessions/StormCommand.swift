import ArgumentParser

/// `flux-bench storm`: all connections are cut at once: how long until everybody is back.
struct StormCommand: LoadSubcommand {
    static let configuration = CommandConfiguration(
        commandName: "storm", abstract: "All connections are cut at once: how long until everybody is back.",
        discussion: """
            Sessions come back twice, first by RESUME and then by IDENTIFY. --connect-rate does not hold them up.
            """)

    @OptionGroup var load: LoadOptions

    func runLoad() async throws {
        let plan = try LoadPlan.everybody(try load.roster(), sessions: load.sessions)
        var settings = try load.settings()
        settings.connectRate = 1e6
        try await LoadCommand.run("storm", load, plan, settings, seconds: 2 * load.drain) { run, report in
            for (name, isAnew) in [("resume", false), ("identify", true)] {
                try await Task.sleep(for: .seconds(load.warmUp))
                Notices.say("cutting all connections; they \(name)")
                let first = ProcessorSample.take(report.servers)
                _ = try await run.onEach { loop, _ in for session in loop.sessions { session.cut(isAnew: isAnew) } }
                let missing = try await run.settle(within: load.drain)
                guard missing == 0 else { throw RunFailure("\(missing) sessions were not back within --drain") }
                report.noteCost(of: name, since: first)
            }
        }
    }
}
