import FluxCore
import FluxStore

/// Which audit entries count towards a warning to the owner (`ModeratorWarnings`). The lane counts deleted messages.
extension GuildState {
    /// The statements that count a plan's deletions and bans. Asked before it is applied.
    func warningStatements(for changes: [GuildChange]) -> [Statement] {
        var actions: [UserID: [ModeratorWarnings.Action]] = [:]
        for case .audited(let entry) in changes {
            if let userID = entry.userID, let action = countedAction(entry) {
                actions[userID, default: []].append(action)
            }
        }
        return actions.flatMap { Statement.countActions($1, by: $0, in: id) }
    }

    /// Nil for what is routine, and for all that the owner does, which includes undoing.
    func countedAction(_ entry: AuditEntry) -> ModeratorWarnings.Action? {
        guard let userID = entry.userID, userID != guild.ownerID, let user = members[userID]?.user else { return nil }
        let points: Int =
            switch entry.action {
            case .channelDelete: 2
            // A bot's role goes with its kick, which counts already.
            case .roleDelete: entry.targetID.flatMap { roles[$0] }?.managed == true ? 0 : 2
            case .threadDelete: entry.targetID.flatMap { threads[$0] }?.ownerID == userID ? 0 : 1
            case .kick, .ban, .emojiDelete, .stickerDelete, .soundDelete, .webhookDelete: 1
            case .prune:
                min(entry.options["members_removed"]?.stringValue.flatMap { Int($0) } ?? 1, ModeratorWarnings.threshold)
            default: 0
            }
        // Bots for voice rooms and tickets delete their own channels all day, and bridges their own webhooks.
        let own = user.isBot && [.channelDelete, .webhookDelete].contains(entry.action) ? entry.targetID : nil
        return points == 0 ? nil : ModeratorWarnings.Action(entryID: entry.id, points: points, unlessCreated: own)
    }
}
