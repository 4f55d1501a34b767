/// The findings at the end of a run.
struct LoadVerdict: Sendable {
    var violations = ViolationLog()
    /// Messages that the audit found in the histories, and empty numbers of the logs.
    var messages = 0
    var voids = 0
    /// Acknowledged sends that were repeated and answered at the end.
    var repeats = 0
    var counters = LoadCounters()
    var evidence: [LoopEvidence] = []
    var badges = BadgeVerdict()
    /// How many events clients were told to take back.
    var retractions = 0
    var rolledBack = 0
}

extension LoadRun {
    /// Repeats a part of what was acknowledged, reads what the server holds, and compares.
    func verdict(repeating count: Int, within seconds: Double) async throws -> LoadVerdict {
        var verdict = LoadVerdict()
        let before = try await progress().counters.repeatsAnswered
        let unanswered = try await repeatAcknowledged(count, within: seconds)
        if unanswered > 0 {
            verdict.violations.note(.neverAcknowledged, "\(unanswered) repeats of acknowledged sends found no answer")
        }
        _ = try await settle(within: seconds)
        let records = try await readAll(after: bases())
        let end = Clock.now + UInt64(seconds * 1e9)
        // No acknowledgement tells the seqs of edits and reactions, nor those of another generator's messages.
        var stored = Array(repeating: 0, count: channels.count)
        for record in records { stored[record.channel] = record.entries.keys.max() ?? 0 }
        _ = try await settle(within: seconds, upTo: stored)
        verdict.badges = try await checkBadges(against: records, until: end)
        verdict.violations.merge(verdict.badges.violations)
        verdict.counters = try await progress().counters
        verdict.repeats = verdict.counters.repeatsAnswered - before
        verdict.evidence = try await evidence()
        let audit = Audit.run(channels: channels, records: records, evidence: verdict.evidence)
        verdict.violations.merge(audit.violations)
        verdict.messages = records.reduce(0) { $0 + $1.messages.count }
        verdict.voids = audit.voids
        let views = verdict.evidence.flatMap(\.sessions).flatMap(\.views)
        verdict.retractions = views.reduce(0) { $0 + $1.retractions }
        verdict.rolledBack = views.reduce(0) { $0 + $1.rolledBack }
        return verdict
    }

    /// Of each channel the first number that anybody was told of.
    private func bases() async throws -> [Int: Int] {
        try await onEach { loop, _ in
            var bases: [Int: Int] = [:]
            for session in loop.sessions {
                for (channel, view) in zip(session.channelNumbers, session.views) {
                    bases[channel] = min(bases[channel] ?? Int.max, view.base.seq)
                }
            }
            return bases
        }.reduce([:]) { $0.merging($1, uniquingKeysWith: min) }
    }

    private func readAll(after bases: [Int: Int]) async throws -> [ChannelRecord] {
        var readers: [Int: String] = [:]
        for person in try await onEach({ loop, _ in loop.sessions.map(\.person) }).joined() {
            for channel in person.channels {
                if let number = channels.number(of: channel) { readers[number] = readers[number] ?? person.token }
            }
        }
        let isWhole = people.contains(where: \.usesWatch)
        return try await withThrowingTaskGroup(of: ChannelRecord.self) { group in
            var records: [ChannelRecord] = []
            for (inFlight, (channel, base)) in bases.enumerated() {
                guard let token = readers[channel] else { continue }
                if inFlight >= 16, let record = try await group.next() { records.append(record) }
                group.addTask {
                    try await ChannelReader(run: self, channel: channel, token: token).read(
                        after: base, withEarlier: isWhole)
                }
            }
            for try await record in group { records.append(record) }
            return records
        }
    }
}
