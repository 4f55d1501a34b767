import FluxCore

/// A plugin that a guild has turned on, as Postgres last showed it.
struct EnabledPlugin {
    /// Why it does not run.
    enum Halt: String { case paused, needsConsent, needsSettings }

    /// What a node has to do about it.
    enum Step { case keep, start, handOver, stop, notifyOwner }

    var latestRun: PluginRun
    var revision: Int64
    /// Of this node's code.
    var digest: String
    var halt: Halt?
    var configured: String
    var notified: String

    var botID: UserID { latestRun.botID }
    /// CONFIGURE runs once for each value of this.
    var configuration: String { "\(revision) \(digest)" }
    /// The guild's owner is told once for each value of this.
    var notice: String { "\(revision) \(halt?.rawValue ?? "")" }
    /// Whether a node has taken up the last change.
    var isSettled: Bool { halt != nil || configured.hasPrefix("\(revision) ") }

    /// - Parameter ownRun: the number of the run on this node, if there is one.
    func step(ownsGuild: Bool, ownRun: Int64?) -> Step {
        if let ownRun {
            if halt != nil || ownRun < latestRun.number { return .stop }
            return ownsGuild ? .keep : .handOver
        }
        guard ownsGuild else { return .keep }
        if halt == nil { return .start }
        return notified == notice ? .keep : .notifyOwner
    }
}
