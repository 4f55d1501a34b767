import ArgumentParser

/// `flux-bench overload`: what a server still does at a multiple of its capacity, and how soon it recovers.
struct OverloadCommand: LoadSubcommand {
    static let configuration = CommandConfiguration(
        commandName: "overload", abstract: "Finds the capacity, offers three times that, then half.",
        discussion: """
            The load is an open loop of sends, reads and openings. Half of the reads ask for the newest page, and half for an older \
            one. The file's last guild is quiet: it sends 20 messages a second. An answer is useful if it is a success within a \
            second. Nothing is retried, so that the offered rate stays fixed.

              flux admin provision --users 200 --guilds 2 --members 100 --out people.jsonl
              flux-bench overload --people people.jsonl --html overload.html

            --duration is the length of the steps at half the capacity, before and after the overload.
            """)

    @OptionGroup var load: LoadOptions

    @Option(help: "Requests a second that the server can serve; without it, that is measured.")
    var capacity: Double?

    @Option(help: "How many times the capacity is offered.")
    var factor = 3.0

    @Option(help: "Seconds of the overload.")
    var seconds = 60

    @Option(help: "Percent of the requests that are sends.")
    var sends = 20

    @Option(help: "Percent of the requests that open a session. The rest are reads.")
    var openings = 5

    func validate() throws {
        guard (1...1e6).contains(capacity ?? 1), (1...10).contains(factor), (1...600).contains(seconds),
            (1...600).contains(load.duration)
        else {
            throw ValidationError("--capacity: 1 to 1000000; --factor: 1 to 10; --seconds and --duration: 1 to 600")
        }
        guard (0...100).contains(sends), (0...100 - sends).contains(openings) else {
            throw ValidationError("--sends and --openings: 0 to 100 together")
        }
    }

    func runLoad() async throws {
        let plan = try LoadPlan.everybody(try load.roster(), sessions: load.sessions)
        let quiet = plan.people.last?.channels ?? []
        let quietCount = plan.people.count { $0.channels == quiet }
        guard min(quietCount, plan.people.count - quietCount) >= load.loops else {
            throw RunFailure("a busy and a quiet guild are needed: provision with --guilds 2")
        }
        let mix = OfferedLoad.Mix(sends: sends, openings: openings, quietChannels: quiet)
        var settings = try load.settings()
        settings.restWidth = 4_096 / load.loops
        let rest = Int(load.duration)
        try await LoadCommand.run("overload", load, plan, settings, seconds: Double(seconds + 2 * rest + 120)) {
            run, report in
            let capacity = if let capacity { capacity } else { try await Self.findCapacity(of: mix, run) }
            Notices.say(
                "offering \(Int(capacity / 2)), \(Int(capacity * factor)) and \(Int(capacity / 2)) requests a second")
            let half = Array(repeating: capacity / 2, count: rest)
            let all = try await OfferedLoad.run(
                mix, rates: half + Array(repeating: capacity * factor, count: seconds) + half, on: run)
            let quiet = all[rest..<rest + seconds].map { Format.decimal(OfferedSecond.p99($0.quietLatencies) ?? 0, 0) }
            Notices.say(
                "the quiet guild's slowest send in each second of overload: \(quiet.joined(separator: ", ")) ms")
            let after = all.suffix(rest).map { Format.decimal(OfferedSecond.p99($0.latencies) ?? 0, 0) }
            Notices.say("p99 of each second after the overload: \(after.joined(separator: ", ")) ms")
            report.note(all, capacity: capacity, overload: rest..<rest + seconds)
        }
    }

    /// The highest rate that the server keeps up with, to about a twentieth. A rate has two tries, because a hiccup is no limit.
    private static func findCapacity(of mix: OfferedLoad.Mix, _ run: LoadRun) async throws -> Double {
        func share(of rate: Double, seconds: Int) async throws -> Double {
            let last = try await OfferedLoad.run(mix, rates: Array(repeating: rate, count: seconds), on: run).suffix(2)
            let useful = OfferedSecond(sum: last).useful / last.count
            Notices.say("\(Int(rate)) requests a second: \(useful) useful")
            // A node sheds more readily for a second after an overload, which would lower the next result.
            if last.contains(where: { $0.failed > 0 }) { try await Task.sleep(for: .seconds(1)) }
            return Double(useful) / rate
        }
        // One second shows that a rate is easy. Otherwise the second try leaves out the time in which the queues fill.
        func keepsUp(with rate: Double) async throws -> Bool {
            if try await share(of: rate, seconds: 1) >= 0.97 { return true }
            return try await share(of: rate, seconds: 3) >= 0.97
        }
        var low = 25.0
        while low < 1e6, try await keepsUp(with: 2 * low) { low *= 2 }
        guard low > 25 else {
            throw RunFailure("the server does not serve 50 requests a second: are its rate limits off?")
        }
        var high = 2 * low
        for _ in 0..<4 {
            let middle = (low * high).squareRoot()
            if try await keepsUp(with: middle) { low = middle } else { high = middle }
        }
        return low
    }
}
