import ArgumentParser

/// `flux-bench idle`: sessions that only send heartbeats: their memory and processor time.
struct IdleCommand: LoadSubcommand {
    static let configuration = CommandConfiguration(
        commandName: "idle", abstract: "Sessions that only send heartbeats: their memory and processor time.",
        discussion: """
            Memory is that of the first --pid. Use a fresh node, and a --duration longer than --heartbeat.
            """)

    @OptionGroup var load: LoadOptions

    func runLoad() async throws {
        let plan = try LoadPlan.everybody(try load.roster(), sessions: load.sessions)
        guard let server = try load.servers().first, let before = server.megabytes else {
            throw RunFailure("idle needs the node's --pid")
        }
        try await LoadCommand.run("idle", load, plan, try load.settings(), seconds: load.duration) { _, report in
            let first = ProcessorSample.take(report.servers)
            try await Task.sleep(for: .seconds(load.duration))
            report.note(
                "idle_cores",
                ProcessorSample.take(report.servers).serverSeconds(since: first).map { $0 / load.duration })
            report.note(
                "kb_per_session", server.megabytes.map { ($0 - before) * 1_024 / Double(plan.people.count) })
        }
    }
}
