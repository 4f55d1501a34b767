import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

extension ChannelActor {
    func addReaction(_ wanted: Emoji, to id: MessageID, _ command: ChannelCommand) async throws -> CommandReply {
        let permissions = try permissions(of: command.caller)
        try requireMessages()
        guard permissions.contains(.readMessageHistory) else { throw APIError.missingPermissions }
        try await requireAdmission(of: command.caller.userID)
        let userID = command.caller.userID
        try await withMessage(id) { channel, entry, message in
            let reactions = try await channel.reactions(of: id, in: entry, by: userID)
            let emoji = reactions.known(wanted) ?? wanted
            // A second time is no change and no event (protocol 5.6).
            guard !reactions.has(emoji.key, by: userID) else { return try await channel.commitNothing() }
            var right = WriteRight(caller: command.caller, needed: .readMessageHistory, reachesOthers: true)
            if !reactions.has(emoji.key) {
                guard permissions.contains(.addReactions) else { throw APIError.missingPermissions }
                guard !reactions.isFull else { throw APIError.tooManyReactions }
                right.needed.insert(.addReactions)
            }
            let shown =
                reactions.has(emoji.key)
                ? emoji : try await channel.usableEmoji(emoji, for: command.caller, permissions)
            // A DM's admission has asked already, and a guild has the facts in memory.
            if channel.conversation.channel(channel.channelID)?.kind == .groupDirectMessage,
                try await !channel.services.refusing(.react, by: userID, among: [message.authorID]).isEmpty
            {
                throw APIError.reactionBlocked
            }
            let change = ReactionChange(
                channelID: channel.channelID, messageID: id, userID: userID, emoji: shown, isAdded: true)
            try await channel.record(
                .messageReactionAdd, about: id, by: right,
                provided: {
                    guard !entry.isDeleted else { throw APIError.unknownMessage }
                    guard channel.home?.state?.contact(of: userID, with: message.authorID).allows(.react) != false
                    else {
                        throw APIError.reactionBlocked
                    }
                    guard let now = entry.reactions, !now.has(shown.key, by: userID),
                        now.has(shown.key) || !now.isFull
                    else { throw Overtaken() }
                },
                makeBody: { channel.writer.reactionBody(change, sequence: $0) },
                makeChange: { .reaction(change, $0) },
                reactions: { [change] },
                shown: { _ in entry.reactions?.add(shown.key, by: userID) })
        }
        return .nothing
    }

    func removeReaction(
        _ wanted: Emoji, of userID: UserID, from id: MessageID, _ command: ChannelCommand
    ) async throws -> CommandReply {
        let permissions = try permissions(of: command.caller)
        try requireMessages()
        let needed: Permissions = userID == command.caller.userID ? [] : .manageMessages
        guard permissions.isSuperset(of: needed) else { throw APIError.missingPermissions }
        try await removeReaction(wanted, of: userID, from: id, by: WriteRight(caller: command.caller, needed: needed))
        return .nothing
    }

    /// Without a right, the server acts.
    func removeReaction(_ wanted: Emoji, of userID: UserID, from id: MessageID, by right: WriteRight?) async throws {
        try await withMessage(id) { channel, entry, _ in
            let reactions = try await channel.reactions(of: id, in: entry, by: userID)
            let emoji = reactions.known(wanted) ?? wanted
            guard reactions.has(emoji.key, by: userID), !entry.isDeleted else {
                return try await channel.commitNothing()
            }
            let change = ReactionChange(
                channelID: channel.channelID, messageID: id, userID: userID, emoji: emoji, isAdded: false)
            try await channel.record(
                .messageReactionRemove, about: id, by: right,
                makeBody: { channel.writer.reactionBody(change, sequence: $0) },
                makeChange: { .reaction(change, $0) },
                reactions: { [change] },
                shown: { _ in entry.reactions?.remove(emoji.key, by: userID) })
        }
    }

    func clearReactions(_ emoji: Emoji?, of id: MessageID, _ command: ChannelCommand) async throws -> CommandReply {
        try require(.manageMessages, of: command.caller)
        try requireMessages()
        try await withMessage(id) { channel, entry, _ in
            let reactions = try await channel.reactions(of: id, in: entry, by: nil)
            guard emoji.map({ reactions.has($0.key) }) ?? !reactions.isEmpty, !entry.isDeleted else {
                return try await channel.commitNothing()
            }
            try await channel.record(
                emoji == nil ? .messageReactionRemoveAll : .messageReactionRemoveEmoji, about: id,
                by: WriteRight(caller: command.caller, needed: .manageMessages),
                makeBody: { channel.body.reactionsCleared(emoji, on: id, sequence: $0) },
                makeChange: {
                    .clearReactions(channelID: channel.channelID, messageID: id, emoji: emoji, $0)
                },
                reactions: { entry.reactions?.removals(of: emoji?.key, from: id, in: channel.channelID) ?? [] },
                shown: { _ in entry.reactions?.clear(emoji?.key) })
        }
        return .nothing
    }

    func listReactions(
        _ emoji: Emoji, of id: MessageID, after: UserID?, limit: Int, _ command: ChannelCommand
    ) async throws -> CommandReply {
        try require(.readMessageHistory, of: command.caller)
        try requireMessages()
        try await settleForReading()
        let users: [User]
        do {
            guard try await services.messages.find(id, in: channelID, guildID: state.guildID) != nil else {
                throw APIError.unknownMessage
            }
            users = try await services.reactions.users(
                of: id, in: channelID, emoji: emoji.key, after: after ?? Snowflake(0), limit: limit)
        } catch let error as APIError { throw error } catch { throw APIError.notCommitted }
        return .ok { $0.list(of: users) { $0.write(to: &$1) } }
    }

    /// The reactions of a message that is being worked on, with what is not final yet.
    /// - Parameter userID: whose reactions the table must know; nil for everybody's.
    private func reactions(of id: MessageID, in entry: ActiveMessage, by userID: UserID?) async throws -> ReactionTable
    {
        var table = try await reactions(of: id, in: entry)
        guard !table.knows(userID) else { return table }
        let stored: [ReactionSet]
        do {
            if let userID {
                let counts = try await services.reactions.counts(of: [id], in: channelID, viewer: userID)[id] ?? []
                stored = counts.filter(\.me).map { ReactionSet(emoji: $0.emoji, userIDs: [userID]) }
            } else {
                stored = try await services.reactions.all(of: id, in: channelID)
            }
        } catch { throw APIError.notCommitted }
        table = entry.reactions ?? table
        table.read(stored, of: userID)
        entry.reactions = table
        return table
    }

    private func reactions(of id: MessageID, in entry: ActiveMessage) async throws -> ReactionTable {
        if let reactions = entry.reactions { return reactions }
        if state.tail[id] != nil, !state.tail.hasReactions(id) {
            entry.reactions = ReactionTable()
            return ReactionTable()
        }
        let loading: Task<ReactionTable, any Error>
        if let running = entry.loadingReactions {
            loading = running
        } else {
            let (services, channelID) = (services, channelID)
            loading = Task {
                let first = try await services.reactions.all(of: id, in: channelID, limit: ReactionTable.wholeLimit + 1)
                guard first.reduce(0, { $0 + $1.userIDs.count }) > ReactionTable.wholeLimit else {
                    return ReactionTable(first)
                }
                return ReactionTable(
                    counts: try await services.reactions.counts(of: [id], in: channelID, viewer: Snowflake(0))[id] ?? []
                )
            }
            entry.loadingReactions = loading
        }
        let loaded: ReactionTable
        do { loaded = try await loading.value } catch { throw APIError.notCommitted }
        if entry.reactions == nil { entry.reactions = loaded }
        return entry.reactions ?? loaded
    }
}
