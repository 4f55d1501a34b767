import ArgumentParser

/// `flux-bench community`: one large guild in which a few people are looking.
///
/// The audit checks each opened channel for gaps and repeats, and that no client got an event that it neither watches
/// nor is mentioned in. A completion must offer the member who was meant, unless it is full. The audit also compares
/// each *badge*, a channel's unread mark and mention count, with the stored history. Badges have until `--drain` to
/// become right. Under faults a fresh read mark may be lost, and a retracted message leaves its channel unread. The
/// audit then accepts the count after either read mark, and does not report `false-unread` or `unwatched-event`.
struct CommunityCommand: LoadSubcommand {
    static let configuration = CommandConfiguration(
        commandName: "community",
        abstract: "One guild with many channels, a few of them busy; a tenth of the people look.",
        discussion: """
            Those who look have one channel open. They send there, type, mention, react, edit, delete and switch channels. \
            The others have a hidden tab. The audit compares what each client ends up showing with what is stored: the \
            messages of its open channel, and the unread mark and mention count of every channel.

              flux admin provision --users 15000 --guilds 1 --members 15000 --channels 50 --out people.jsonl
              flux-bench community --people people.jsonl --connect-rate 5000 --pid $(pidof flux)

            With --marks it goes on through faults as chaos does, but only a node that a mark names may lose connections. \
            With --looking 0 --marks it holds hidden tabs for another generator's load, until the line `end`.
            """)

    @OptionGroup var load: LoadOptions

    @Option(help: "Messages a second in all channels together.")
    var rate = 50.0

    @Option(help: "The share of the people who are looking.")
    var looking = 0.1

    @Option(help: "The share of the messages that mention somebody of the file.")
    var mentions = 0.1

    @Option(name: .customLong("switch"), help: "Mean seconds until a person who is looking opens another channel.")
    var switchSeconds = 30.0

    @Flag(inversion: .prefixedNo, help: "Whether clients use `watch`. Without it they get every event.")
    var watch = true

    @Flag(help: "Those who look, with `watch`, also follow the first 100 rows of the member list.")
    var memberList = false

    @Flag(help: "Open sessions and come back with the requests of the web client that the nodes serve.")
    var browser = false

    @Option(help: "Use only so many of the guild's channels.")
    var channels: Int?

    @Flag(help: "Read marks from standard input.")
    var marks = false

    func validate() throws {
        guard (0...1_000_000).contains(rate) else { throw ValidationError("--rate: 0 to 1000000") }
        guard watch || !browser else { throw ValidationError("--browser needs --watch") }
        guard (0...1).contains(looking), (0...1).contains(mentions) else {
            throw ValidationError("--looking and --mentions: 0 to 1")
        }
        guard switchSeconds > 0, channels ?? 1 > 0 else {
            throw ValidationError("--switch and --channels have to be positive")
        }
        guard !marks || load.people != "-" else {
            throw ValidationError("--marks and --people - both want standard input")
        }
    }

    func runLoad() async throws {
        let roster = try load.roster()
        let plan = try LoadPlan.community(
            roster, sessions: load.sessions, channels: channels, looking: looking, usesWatch: watch)
        var activity = Activity(among: roster.people, in: plan.channels)
        (activity.mentions, activity.switchSeconds, activity.showsMembers) = (mentions, switchSeconds, memberList)
        activity.names = Dictionary(roster.people.map { ($0.id, $0.name) }) { first, _ in first }
        var settings = try load.settings()
        settings.activity = activity
        (settings.hasLazyMembers, settings.isBrowser) = (true, browser)
        // As the web client.
        (settings.isBatched, settings.offersDeflate) = (true, true)
        (settings.openingSeconds, settings.returnsAtOnce) = (30, true)
        // Without `watch` the node falls behind, and requests wait with the deliveries.
        if !marks { settings.restSeconds = 120 }
        (settings.repeats, settings.expectsFaults, settings.expectsFaultsWhereMarked) = (marks, marks, marks)
        let seconds = load.warmUp + load.duration + load.drain
        try await LoadCommand.run("community", load, plan, settings, seconds: seconds) { run, report in
            if marks {
                try await ChaosLoad(run: run, plan: plan, options: load, rate: rate, readsMarks: true).run(&report)
            } else {
                try await measure(run, plan, &report)
            }
        }
    }

    private func measure(_ run: LoadRun, _ plan: LoadPlan, _ report: inout LoadReport) async throws {
        if !plan.senders.isEmpty {
            let before = ProcessorSample.take(report.servers)
            try await makeAllUnread(run, plan)
            report.noteCost(of: "first_messages", since: before)
        }
        Notices.say("\(Format.decimal(rate, 0)) messages a second for \(Format.decimal(load.duration, 0)) s")
        let step = try await run.step(
            rate: rate, warmUp: load.warmUp, seconds: load.duration, senders: plan.senders, drain: load.drain,
            servers: report.servers)
        report.steps.append(step)
        let hidden = Double(plan.people.count - plan.senders.count)
        report.note("bytes_per_second_to_a_hidden_tab", Double(step.counters.hiddenBytes) / hidden / load.duration)
        report.note("switch_p50_ms", step.measurement.switches.milliseconds(50))
        report.note("switch_p99_ms", step.measurement.switches.milliseconds(99))
    }

    /// Sends one message to each channel, and waits until all know of them. A hidden tab pays for that once, not each second.
    private func makeAllUnread(_ run: LoadRun, _ plan: LoadPlan) async throws {
        let senders = (0..<plan.channels.count).map { LoadRun.Sender(session: $0 % plan.senders.count, channels: [$0]) }
        _ = try await run.step(
            rate: Double(senders.count) * 2, warmUp: 0, seconds: 0.5, senders: senders, drain: load.drain, servers: [])
        let end = Clock.now + UInt64(load.drain * 1e9)
        repeat {
            let areTold = try await run.onEach { loop, _ in
                loop.sessions.allSatisfy { $0.badges.allSatisfy { $0.newest > 0 } }
            }
            guard areTold.contains(false) else { return }
            try await Task.sleep(for: .milliseconds(100))
        } while Clock.now < end
        throw RunFailure("not every session learned of every channel's first message within --drain")
    }
}
