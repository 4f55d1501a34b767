/// The load of `chaos`, and what it tells about recoveries.
struct ChaosLoad {
    let run: LoadRun
    let plan: LoadPlan
    let options: LoadOptions
    let rate: Double
    let readsMarks: Bool
    /// Those who behave badly.
    var crowd: [Person] = []
    var seed: UInt64 = 1

    func run(_ report: inout LoadReport) async throws {
        let marks = Marks()
        if readsMarks { marks.readStandardInput() }
        Notices.say(
            "\(Format.decimal(rate, 0)) messages a second for \(Format.decimal(options.duration, 0)) s at the most")
        let begin = Clock.now
        var end = begin
        report.steps.append(
            try await run.measure(rate: rate, report.servers) {
                let last = try await run.beginLoad(rate: rate, seconds: options.duration, senders: plan.senders)
                if !crowd.isEmpty { try await run.letLoose(crowd, seed: seed) }
                try await follow(marks, until: last)
                try await run.calmDown()
                try await run.endLoad()
                end = Clock.now
                Notices.say("waiting for everything that is still to come")
                return try await run.settle(within: options.drain)
            })
        if !crowd.isEmpty { report.hostile = try await run.tally() }
        report.timeline = LoadReport.Timeline(begin: begin, end: end, marks: marks.all.filter(\.isDeed))
    }

    /// Passes marks on as they come, until the load ends, and says each minute how it stands.
    private func follow(_ marks: Marks, until last: UInt64) async throws {
        var known = 0
        var minute = Clock.now
        var nextCount: UInt64?
        while Clock.now < last, !marks.hasEnded {
            for mark in marks.all.dropFirst(known) {
                known += 1
                if mark.name == Marks.Mark.tokens {
                    try await run.renew(try Roster.read(options.people).people)
                } else {
                    try await run.heard(mark)
                    if mark.isDeed { nextCount = Clock.now }
                }
                // Who waits for this line may go on: from here on no client is surprised.
                Notices.say("mark: \(mark.name)")
            }
            if let due = nextCount, Clock.now >= due {
                nextCount = try await areAllBack() ? nil : Clock.now + 250_000_000
                if nextCount == nil { Notices.say("all sessions are back") }
            }
            if Clock.elapsed(minute, Clock.now) > 60_000_000_000 {
                minute = Clock.now
                try await sayHowItStands()
            }
            try await Task.sleep(for: .milliseconds(10))
        }
    }

    /// Whether sessions have reconnected since the last mark, and all have their guilds now.
    private func areAllBack() async throws -> Bool {
        let loops = try await run.onEach { loop, _ in
            (
                hasReopened: loop.aftermaths.last?.reopenings.isEmpty == false,
                isBack: loop.sessions.allSatisfy { $0.isLive && $0.absent.isEmpty }
            )
        }
        return loops.contains { $0.hasReopened } && loops.allSatisfy { $0.isBack }
    }

    private func sayHowItStands() async throws {
        let progress = try await run.progress()
        let counters = progress.counters
        let violations = try await run.onEach { loop, _ in loop.violations }
        var words =
            "acknowledged \(counters.acknowledgements) of \(counters.sends), delivered \(counters.deliveries); "
            + "\(progress.whole) of \(progress.sessions) sessions connected, \(counters.lostConnections) connections lost, "
            + "\(violations.reduce(0) { $0 + $1.total }) violations"
        if !crowd.isEmpty { words += "; hostile clients came \(try await run.tally().total) times" }
        Notices.say(words)
        for violation in violations.compactMap(\.kept.first) { Notices.say("  first: \(violation)") }
    }
}
