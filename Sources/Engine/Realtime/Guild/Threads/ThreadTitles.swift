import Distributed
import FluxCommands
import FluxCore
import FluxStore

/// A title goes with the message that it came from. A thread has the id of that message.
extension ChannelActor {
    /// Call it before the messages' deletion, which a retry would not repeat.
    /// - Parameter isDue: whether the deletion will still go ahead. It is asked in the guild's turn.
    func removeTitles(
        from messages: [Message], by right: WriteRight?, keeping deletion: KeptDeletion?,
        if isDue: @escaping @Sendable (GuildState) -> Bool = { _ in true }
    ) async throws {
        guard let home else { return }
        let starters = messages.filter {
            $0.flags & ThreadDetails.starterFlag != 0 || $0.id == channelID || home.state?.threads[$0.id] != nil
        }
        guard !starters.isEmpty else { return }
        try await home.retain(starters.map(\.id))
        defer { home.release(starters.map(\.id)) }
        let kept: [Channel]
        do {
            kept = try await DeletedItems(services.database)
                .threads(among: starters.map(\.id).filter { home.channel($0) == nil })
        } catch { throw APIError.notCommitted }
        if let right { try check(right) }
        try await applyToGuild { state in
            guard isDue(state) else { return [] }
            return starters.flatMap { GuildThreads.removalOfTitle(from: $0, kept: kept, keeping: deletion, state) }
        }
    }

    /// Gives a thread its title back, unless it has got another one since.
    func restoreTitle(of id: ChannelID, _ row: JSON) async throws {
        guard let name = row["name"]?.stringValue, let replacement = row["replacement"]?.stringValue else { return }
        try await changeThread(id) { if $0.name == replacement { $0.name = name } }
        if try await DeletedItems(services.database).threads(among: [id]).first?.name == replacement {
            try await commit([.renameKeptThread(id, to: name)])
        }
    }

    /// Changes a thread that is not deleted, as the server.
    func changeThread(
        _ id: ChannelID, announcesAnyway: Bool = false, _ change: @escaping @Sendable (inout Channel) -> Void
    ) async throws {
        guard let home else { return }
        try await home.retain([id])
        defer { home.release([id]) }
        try await applyToGuild { state in
            guard var thread = state.threads[id] else { return [] }
            change(&thread)
            return announcesAnyway || thread != state.threads[id] ? [.subject(ThreadChange.updated(thread))] : []
        }
    }

    private func applyToGuild(_ decide: @escaping @Sendable (GuildState) -> [GuildChange]) async throws {
        guard let guild = home?.actor else { throw APIError.notCommitted }
        try await guild.whenLocal { (guild: isolated GuildActor) in try await guild.applyUnaudited(decide) }
    }
}

extension GuildThreads {
    static let deletedTitle = "[deleted]"

    fileprivate static func removalOfTitle(
        from message: Message, kept: [Channel], keeping deletion: KeptDeletion?, _ state: GuildState
    ) -> [GuildChange] {
        // A post's first message is in the post itself, wherever that has been moved.
        guard var thread = state.threads[message.id] ?? kept.first(where: { $0.id == message.id }),
            message.channelID == thread.id || message.mayBeSource(ofTitle: thread.name)
        else { return [] }
        guard thread.name != deletedTitle else { return [] }
        let title = deletion?.keeping(title: thread.name, replacedBy: deletedTitle, of: thread.id) ?? []
        thread.name = deletedTitle
        let renaming: any SubjectChange =
            state.threads[thread.id] == nil
            ? KeepingChange.threadRenamed(thread.id, deletedTitle) : ThreadChange.updated(thread)
        return [
            .subject(MessageKeeping.parts(title)), .subject(renaming), .subject(ForgottenTitles(threadID: thread.id)),
        ]
    }
}

/// Takes a thread's titles out of the entries that the audit log already has.
struct ForgottenTitles: SubjectChange {
    let threadID: ChannelID

    func statements(_ state: GuildState) -> [Statement] {
        [.replaceAuditedTitles(of: threadID, with: GuildThreads.deletedTitle, guildID: state.id)]
    }

    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] { [] }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] { [] }
}

extension Message {
    /// Whether it has at least half of the title's words. Clients propose its beginning, cut anywhere, without markup and with names
    /// for mentions. What an edited message once said is unknown.
    fileprivate func mayBeSource(ofTitle title: String) -> Bool {
        func words(_ text: String) -> [Substring] { text.lowercased().split { !$0.isLetter && !$0.isNumber } }
        let (own, wanted) = (words(content), words(title))
        let shared = wanted.count { word in own.contains { word == wanted.last ? $0.hasPrefix(word) : $0 == word } }
        return editedAt != nil || 2 * shared >= wanted.count || (shared > 0 && title.contains("@"))
    }
}
