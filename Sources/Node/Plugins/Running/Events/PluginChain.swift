import FluxCore

/// Decides whether one plugin hears an event, and how deep in a chain of plugins its handlers are. A value without I/O.
///
/// An event's cause never leaves its node, because a guild's plugins all run on its owner. So a restart or a hand-over
/// begins a new chain. A plugin whose node has lost the guild takes only new messages and interactions, because it
/// could not recognise its own changes. Link previews cannot take the cause along, so no plugin hears the previews of a
/// plugin's message. The deletion of a post for a member continues its chain only if it is among the guild's latest
/// 1,000.
struct PluginChain {
    enum Verdict: Equatable {
        /// Its handler runs at this depth, which is 0 unless a plugin has caused the event.
        case heard(depth: UInt8)
        case ignored
        case tooDeep
    }

    let botID: UserID
    /// The timers that were set within a chain. They continue it, or two plugins could loop through their timers.
    private var timerDepths: [TimerKey: UInt8] = [:]

    init(botID: UserID) { self.botID = botID }

    /// - Parameter postDepth: that of a plugin's post whose deletion this is. Without a cause, the deletion continues the post's chain.
    func verdict(on kind: EventKind, _ body: JSON, cause: EventCause?, postDepth: UInt8 = 0) -> Verdict {
        // A thread is also announced to a bot that has joined it.
        if kind == .threadCreate, body["newly_created"]?.boolValue != true { return .ignored }
        guard let cause else {
            // A poll's result has no cause, nor has a message that went to another node in a hand-over.
            return kind == .messageCreate && body["author"]?["id"]?.snowflakeValue == botID
                ? .ignored : verdict(at: postDepth)
        }
        return cause.botID != botID && cause.hasKnownDepth ? verdict(at: cause.depth) : .ignored
    }

    private func verdict(at depth: UInt8) -> Verdict {
        depth <= PluginLimits.chainDepth ? .heard(depth: depth) : .tooDeep
    }

    /// - Parameter depth: that of the handler that sets it, or 0 if it is cancelled.
    mutating func noteTimer(_ key: TimerKey, depth: UInt8) { timerDepths[key] = depth == 0 ? nil : depth }

    /// The depth at which a handler runs. Forgets a timer that runs for the last time.
    mutating func begin(_ work: PluginWork) -> UInt8 {
        guard let (key, next) = work.completion.timers.first else { return work.depth }
        return (next == nil ? timerDepths.removeValue(forKey: key) : timerDepths[key]) ?? 0
    }
}
