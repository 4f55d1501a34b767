import ArgumentParser

/// `flux-bench mixed`: channels, DMs, history, typing and reconnects together, for as long as you like.
struct MixedCommand: LoadSubcommand {
    static let configuration = CommandConfiguration(
        commandName: "mixed",
        abstract: "Channels, DMs, history, typing and reconnects together, for as long as you like.",
        discussion: """
            Half of the messages are DMs. For 20 messages there is one request for history or typing, and each second one \
            session of each loop is cut off. Any failure is a violation.
            """)

    @OptionGroup var load: LoadOptions

    @Option(help: "Messages a second.")
    var rate = 500.0

    @Flag(help: "Read the file of people again every minute, because its tokens end during the run.")
    var newTokens = false

    func validate() throws {
        guard rate >= 1, rate <= 1_000_000 else { throw ValidationError("--rate: 1 to 1000000") }
    }

    func runLoad() async throws {
        var settings = try load.settings()
        settings.renewsTokens = newTokens
        let people = try await LoadPlan.everybody(try load.roster(), sessions: load.sessions).people
            .withDirectMessages(keepingChannels: true, settings)
        settings.loops = min(settings.loops, people.count)
        let plan = try LoadPlan.everybody(Roster(people: people), sessions: nil)
        let browsing = RequestLoad(concurrency: settings.loops, pause: 20 * Double(settings.loops) / rate) {
            loop, number in
            let person = loop.sessions[number / 2 % loop.sessions.count].person
            return number % 2 == 0 ? person.request("messages?limit=50") : person.request("typing", [:])
        }
        let (seconds, file) = (load.warmUp + load.duration, newTokens ? load.people : nil)
        try await LoadCommand.run("mixed", load, plan, settings, seconds: seconds + load.drain) { run, report in
            async let requests = browsing.run(on: run, seconds: seconds)
            async let cuts: Void = Self.comeAndGo(run, seconds: Int(seconds), renewingFrom: file)
            report.steps.append(
                try await run.step(
                    rate: rate, warmUp: load.warmUp, seconds: load.duration, senders: plan.senders,
                    drain: load.drain, servers: report.servers))
            report.note(requests: try await requests, in: seconds)
            try await cuts
        } judge: { report in
            report.note("late_memory_growth_percent", report.trace.lateGrowth)
            report.requireNoFailure()
        }
    }

    private static func comeAndGo(_ run: LoadRun, seconds: Int, renewingFrom file: String?) async throws {
        for second in 0..<seconds {
            _ = try await run.onEach { loop, _ in loop.sessions.randomElement()?.cut(isAnew: false) }
            if let file, second % 60 == 0 { try await run.renew(try Roster.read(file).people) }
            try await Task.sleep(for: .seconds(1))
        }
    }
}
