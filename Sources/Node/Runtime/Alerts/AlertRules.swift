import FluxCore
import FluxStore

/// Decides, from one node's rounds of checks, when an alert begins and ends. It counts rounds, so no clock can mislead it.
///
/// A problem that returns within two days must stay away four times as long to end again, up to a day, so it is
/// reported only a few times. A warning that becomes a problem more than an hour later is reported again. All times but
/// those two days count rounds of `alerts.interval`. The mail server is checked every hour, and after each failed mail.
/// The doctor's advice on the operator's choices raises no alert.
///
/// Mail counts as failing when the mail server refuses the node, or two addresses in a row. A node that was drained, or
/// that keeps failing and returning, counts like a stopped one, and removing a node ends its alerts. A server that was
/// off for over a day looks like a jump of the time.
struct AlertRules: Sendable {
    /// A problem lasts once so many rounds have found it, and has ended once so many in a row have not.
    static let rounds = 3
    /// An hour, by default.
    static let manyRounds = 60
    /// A day, by default.
    private static let longestRecovery = 1_440

    enum Change: Sendable, Equatable {
        case raise(Finding)
        /// This node begins or stops seeing a problem that another node sees too.
        case report(Alert, Bool)
        case rewrite(Alert, Finding, sendsMessage: Bool)
        case end(Alert)
    }

    private struct History {
        /// Rounds that found the problem, since it was last gone.
        var bad = 0
        /// Rounds in a row that did not.
        var good = 0
        /// The open alert, and the rounds since it was first seen.
        var alert: Snowflake?
        var age = 0
    }

    private let node: UInt16
    private var histories: [String: History] = [:]

    init(node: UInt16) { self.node = node }

    /// A change that was not stored comes again in the next round.
    /// - Parameter isComplete: false if a check gave no result. Then nothing is known to have ended.
    mutating func changes(after findings: [Finding], isComplete: Bool = true, open: [Alert], members: [NodeRow])
        -> [Change]
    {
        let found = Dictionary(
            findings.filter { $0.level != .ok && $0.urgency != .advice }.map { ($0.key(on: node), $0) }
        ) { first, second in (second.weight > first.weight) ? second : first }
        let alerts = Dictionary(open.map { ($0.key, $0) }) { first, _ in first }
        return Set(found.keys).union(alerts.keys).union(histories.keys).sorted().compactMap { key in
            var history = histories[key] ?? History()
            let alert = alerts[key]
            if alert?.id != history.alert {
                history = History(bad: alert == nil ? 0 : history.bad, alert: alert?.id)
            }
            history.age += 1
            if found[key] != nil {
                (history.bad, history.good) = (history.bad + 1, 0)
            } else if isComplete {
                history.good += 1
            }
            histories[key] = alert == nil && history.good >= Self.rounds ? nil : history
            if let finding = found[key] { return change(finding, alert, history) }
            return alert.flatMap { ending($0, history, members) }
        }
    }

    /// Nothing ends while Postgres cannot commit.
    mutating func interrupt() {
        for key in histories.keys { histories[key]?.good = 0 }
    }

    private func change(_ finding: Finding, _ alert: Alert?, _ history: History) -> Change? {
        guard let alert else {
            let rounds = finding.urgency == .low ? Self.manyRounds : Self.rounds
            return finding.urgency == .immediate || history.bad >= rounds ? .raise(finding) : nil
        }
        if finding.scope != .cluster, !alert.reporters.contains(node) { return .report(alert, true) }
        if finding.level == .problem, !alert.isProblem {
            // Soon after the first message, a second would tell nothing new.
            return .rewrite(alert, finding, sendsMessage: history.age > Self.manyRounds)
        }
        let isOutdated = finding.scope != .cluster && !alert.reporters.contains(alert.author)
        return isOutdated ? .rewrite(alert, finding, sendsMessage: false) : nil
    }

    /// A node that is down cannot say that its problem has ended. So the alert stays until the node is back or removed, or until
    /// another node that had the same problem has lost it.
    private func ending(_ alert: Alert, _ history: History, _ members: [NodeRow]) -> Change? {
        // Each relapse makes the wait four times as long, so a problem that comes and goes soon stays one alert.
        guard history.good >= min(Self.longestRecovery, Self.rounds << (2 * min(alert.relapses, 8))) else { return nil }
        let others = members.filter { $0.identity.node != node && alert.reporters.contains($0.identity.node) }
        guard alert.reporters.contains(node) else { return others.isEmpty ? .end(alert) : nil }
        return others.contains { $0.isLive && $0.state != .left } ? .report(alert, false) : .end(alert)
    }
}

extension Finding {
    /// The same for all nodes that find the same problem.
    func key(on node: UInt16) -> String { scope == .node ? "\(subject) on \(node)" : subject }

    /// Of several findings about one subject, the one with the highest weight is told.
    fileprivate var weight: Int { (urgency == .normal ? 2 : 0) + (level == .problem ? 1 : 0) }
}
