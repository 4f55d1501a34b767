import ArgumentParser

/// `flux-bench chaos`: a load that goes on while nodes are killed, stopped, cut off and restarted.
///
/// In the JSON of `--marks`, `reopened_ms` runs from the fault to each READY or RESUMED. `bystander_delivery_ms` is the
/// time until a sender gets its own message back, during the next 5 s, for sessions and channels that did not move. The
/// order of sends over the gateway is checked, unless a send failed, took over 20 s, or was retried while others on its
/// thread failed.
struct ChaosCommand: LoadSubcommand {
    static let configuration = CommandConfiguration(
        commandName: "chaos",
        abstract: "A load that goes on through faults, and the audit of what every client was told.",
        discussion: """
            Sessions come back to any of the urls: RESUME, and when that is refused IDENTIFY and the log of every channel \
            that has moved. Sends that were refused or not answered are made again under the same nonce. In the end every \
            acknowledged message has to be in the history once, what one session sent in its order, and no client may be \
            left with anything else.

            With --marks a line on standard input says what is being done to the nodes, right before it is done; for each \
            the time is told that channels went without an acknowledgement and sessions without a message. The line `end` \
            ends the load.

              (sleep 10; echo kill node 2; kill -9 $PID2; sleep 20; echo end) |
                flux-bench chaos --people people.jsonl --url http://127.0.0.1:8081 --url http://127.0.0.1:8082 \\
                  --rate 2000 --duration 120 --marks

            With --watch most clients use `watch` and switch channels, and messages mention people and are edited and \
            deleted. The audit then covers unread marks and mention counts too.

            With --hostile some of the people behave badly beside the others: they vanish by reset, end half of their \
            connection, do not read, pause and come back, ask for all members of a guild, send far more than they may, \
            leave requests half-way. The server may end their connections, but nobody else's: that is a violation, unless \
            a mark that ends with the node's url came before (`kill https://127.0.0.1:8081`) and none yet that it is \
            `ready` again. scripts/hostile starts nodes, does all that, and breaks Postgres and nodes meanwhile.
            """)

    @OptionGroup var load: LoadOptions

    @Option(help: "Messages a second in all channels together.")
    var rate = 100.0

    @Option(help: "Messages that a sender sends in a row, without waiting for an answer.")
    var burst = 1

    @Flag(help: "Read marks from standard input.")
    var marks = false

    @Flag(
        help: """
            A failed request (a 503 counts) or a session that could not be resumed is a violation, too: for a rolling restart.
            """)
    var expectNoFailure = false

    @Flag(help: "Clients use `watch` and switch channels; one in each guild does not.")
    var watch = false

    @Option(help: "How many behave badly: the people behind --sessions, or the last ones of the file.")
    var hostile = 0

    @Option(help: "Decides what each of those does, and when.")
    var seed: UInt64 = 1

    @Flag(
        help: """
            The file of people is written anew before its tokens end, and the mark `tokens` says so: for a run of hours.
            """)
    var newTokens = false

    func validate() throws {
        guard rate > 0, rate <= 1_000_000 else { throw ValidationError("--rate has to be positive") }
        guard (1...100).contains(burst) else { throw ValidationError("--burst: 1 to 100") }
        guard hostile >= 0 else { throw ValidationError("--hostile: 0 or more") }
        guard !marks || load.people != "-" else {
            throw ValidationError("--marks and --people - both want standard input")
        }
        guard marks || !newTokens else { throw ValidationError("--new-tokens needs --marks") }
    }

    func runLoad() async throws {
        let people = try load.roster().people
        let wanted = min(load.sessions ?? people.count, people.count - hostile)
        guard wanted > 0 else { throw RunFailure("all \(people.count) people of the file are to behave badly") }
        var plan = try LoadPlan.everybody(Roster(people: Array(people.prefix(wanted))), sessions: nil)
        let crowd = Array(people.dropFirst(wanted).prefix(hostile))
        var settings = try load.settings()
        settings.repeats = true
        settings.burst = burst
        settings.expectsFaults = true
        settings.expectsFaultsWhereMarked = hostile > 0
        settings.mixesModes = hostile > 0
        settings.renewsTokens = newTokens
        if watch {
            plan.useWatchBesideWitnesses()
            var activity = Activity(among: plan.people, in: plan.channels)
            (activity.typing, activity.reactions, activity.mentions, activity.everyone) = (0.05, 0.05, 0.2, 0.2)
            (activity.switchSeconds, activity.opensSubsets, activity.showsMembers) = (3, true, true)
            settings.activity = activity
        }
        let seconds = load.duration + 3 * load.drain
        try await LoadCommand.run("chaos", load, plan, settings, seconds: seconds) { run, report in
            try await ChaosLoad(
                run: run, plan: plan, options: load, rate: rate, readsMarks: marks, crowd: crowd, seed: seed
            ).run(&report)
        } judge: { report in
            if expectNoFailure { report.requireNoFailure() }
        }
    }
}
