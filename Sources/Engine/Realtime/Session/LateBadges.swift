import FluxCore
import FluxStore

/// Finds the badges to recount when a guild's snapshot comes long after READY's read states were read, as it does for thousands of
/// sessions after a node's death. Recounting all would cost each session a question for every channel.
extension RealtimeServices {
    /// The channels with a read mark and unread mentions; nil if Postgres could not be asked.
    func mentionedChannels(of userID: UserID) async -> Set<ChannelID>? {
        guard let stored = try? await readStateLists.value(of: userID) ?? [] else { return nil }
        return Set(stored.filter { $0.state.mentionCount > 0 }.map(\.state.channelID))
    }

    /// The channels of a guild with unread mentions, or with another mark than READY showed; nil if Postgres could not be asked.
    func outdatedChannels(
        of userID: UserID, in guildID: GuildID, _ mentions: GuildMentions, shown marks: [ChannelID: MessageID]
    ) async -> Set<ChannelID>? {
        guard let stored = try? await readStateLists.value(of: userID) ?? [] else { return nil }
        let states = stored.filter { $0.guildID == guildID }.map(\.state)
        let changed = states.filter { $0.mentionCount > 0 || $0.lastMessageID != marks[$0.channelID] }.map(\.channelID)
        let unopened = Set(mentions.channels).subtracting(states.map(\.channelID))
        guard !unopened.isEmpty else { return Set(changed) }
        let question = UnopenedChannels(
            userID: userID, channels: Dictionary(uniqueKeysWithValues: unopened.map { ($0, mentions.since) }))
        guard let counts = try? await unopenedMentions.value(of: question) ?? [:] else { return nil }
        return Set(changed).union(counts.keys)
    }
}

extension UserOpening {
    /// The read marks in each of these guilds.
    func marks(in guildIDs: [GuildID]) -> [GuildID: [ChannelID: MessageID]] {
        guard !guildIDs.isEmpty else { return [:] }
        var all: [ChannelID: MessageID] = [:]
        for ack in entries(of: "read_state").compactMap({ ReadAck($0) }) { all[ack.channelID] = ack.messageID }
        var marks: [GuildID: [ChannelID: MessageID]] = [:]
        for id in guildIDs { marks[id] = [:] }
        for span in readStates {
            if let id = span.guildID { marks[id]?[span.channelID] = all[span.channelID] }
        }
        return marks
    }
}
