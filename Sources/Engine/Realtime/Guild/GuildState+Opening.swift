import FluxCore

/// The guild data that a member's session is shown when it opens (protocol 6.6, GUILD_CREATE).
extension GuildState {
    /// A batch takes no further session once it has this many bytes.
    private static let batchBytes = 4 << 20

    /// Answers the sessions that open: at least the first, and the others until the batch is full.
    mutating func openings(_ requests: [GuildOpeningRequest], at position: StreamPosition, now: Timestamp = .now())
        -> GuildOpeningBatch
    {
        var json = SharedJSON()
        var entries: [GuildOpeningBatch.Entry?] = []
        for request in requests where json.bytes.count < Self.batchBytes {
            let opening = opening(request, at: position, now: now, writingTo: &json)
            entries.append(opening.map { .init(opening: $0, ranges: json.finish()) })
        }
        return GuildOpeningBatch(bytes: json.bytes, entries: entries)
    }

    /// Nil for those who are no members.
    private mutating func opening(
        _ request: GuildOpeningRequest, at position: StreamPosition, now: Timestamp, writingTo json: inout SharedJSON
    ) -> GuildOpening? {
        guard !isDeleted, let visibility = visibility(of: request.userID) else { return nil }
        let isLarge = members.count > request.largeThreshold
        let isLazy = request.hasLazyMembers && isLarge
        writeBody(
            for: request.userID, in: visibility, isLarge: isLarge, wantsPresences: request.wantsPresences && !isLazy,
            to: &json)
        var answer = GuildOpening(
            position: position, visibility: visibility, body: [],
            mentions: mentions(for: request.userID, in: visibility, at: now))
        answer.hasLazyMembers = isLazy
        answer.roles = members[request.userID]?.member.roles
        for id in request.readChannels {
            if let thread = threads[id], sees(request.userID, thread) { answer.readThreads.insert(id) }
        }
        return answer
    }

    /// Writes the `d` of GUILD_CREATE without `unavailable`.
    private mutating func writeBody(
        for userID: UserID, in visibility: ChannelVisibility, isLarge: Bool, wantsPresences: Bool,
        to json: inout SharedJSON
    ) {
        var shown = isLarge ? largeGuildMembers(around: userID, wantsPresences: wantsPresences) : memberIDs
        if isLarge, !voice.states.isEmpty { shown = Set(shown + voice.states(in: visibility).map(\.userID)).sorted() }
        json.begin("{")
        json.add(.guild) { guildBody() }
        json.add { writer in
            writer.field("joined_at", members[userID]?.member.joinedAt)
            writer.field("member_count", members.count)
            writer.field("large", isLarge)
        }
        json.begin(#""channels":["#)
        for id in channelOrder() where visibility.contains(id) {
            json.add(.channel(id)) { channels[id].map { bodies.channel($0) } }
        }
        json.end("]")
        json.begin(#""members":["#)
        for id in shown { json.add(.member(id)) { fullBody(of: id) } }
        json.end("]")
        json.begin(#""presences":["#)
        for id in wantsPresences ? shown : [] {
            json.add(.presence(id)) { bodies.presence(of: id, among: presences, in: guild.id) }
        }
        json.end("]")
        GuildThreads.writeActiveThreads(for: userID, in: visibility, to: &json, &self)
        json.add { writer in
            for subject in Self.subjects { subject.writeOpening(for: userID, in: visibility, to: &writer, &self) }
        }
        json.add(.sounds) { expressions.encodedSounds() }
        json.end("}")
    }

    /// The channels in view in which somebody was notified since the member came.
    package mutating func mentions(for userID: UserID, in visibility: ChannelVisibility, at now: Timestamp)
        -> GuildMentions
    {
        guard let member = members[userID]?.member else { return GuildMentions() }
        let arrival = Snowflake.lowest(atMilliseconds: member.joinedAt.milliseconds)
        let newest = newestMentions.filter {
            $0.value > arrival && (visibility.contains($0.key) || follows(userID, thread: $0.key, in: visibility))
        }
        let recent = recentMentions.channels(among: newest, of: member, at: now).compactMap(channel).map {
            ChannelHead(channelID: $0.id, sequence: $0.lastSeq, epoch: $0.epoch)
        }
        var mentions = GuildMentions(since: arrival, channels: Array(newest.keys), recent: recent)
        for id in deletedTails.sorted() {
            guard let channel = channel(id), channel.lastMessageID ?? arrival > arrival else { continue }
            guard visibility.contains(id) || threads.active.contains(id) && sees(userID, channel) else { continue }
            mentions.deletedTails.append(ChannelHead(channelID: id, sequence: channel.lastSeq, epoch: channel.epoch))
        }
        return mentions
    }

    /// Follows a channel's event for `deletedTails`.
    package mutating func noteTail(_ kind: EventKind, of id: MessageID?, in channelID: ChannelID) {
        if kind == .messageCreate {
            if !deletedTails.isEmpty { deletedTails.remove(channelID) }
        } else if kind == .messageDeleteBulk || kind == .messageDelete && id == channel(channelID)?.lastMessageID {
            deletedTails.insert(channelID)
        }
    }

    /// A channel has published a new message or a deletion.
    package mutating func note(_ mentioned: Mentioned, of id: MessageID?, in channelID: ChannelID, at now: Timestamp) {
        guard !mentioned.isEmpty else { return }
        // Ids may run ahead of the clock.
        let moment = max(id ?? MessageID(0), Snowflake.lowest(atMilliseconds: now.milliseconds + 1))
        newestMentions[channelID] = max(moment, newestMentions[channelID] ?? moment)
        recentMentions.append(mentioned, in: channelID, at: moment)
    }

    /// In a large guild: the member's own, and everyone with a presence if these are shown.
    private func largeGuildMembers(around userID: UserID, wantsPresences: Bool) -> [UserID] {
        guard wantsPresences else { return [userID] }
        return (presences[userID] == nil ? presences.keys + [userID] : Array(presences.keys)).sorted()
    }

    private mutating func guildBody() -> [UInt8] {
        if let known = bodies.guild { return known }
        var writer = JSONWriter(capacity: 2048)
        guild.writeFields(
            to: &writer, roles: orderedRoles, emojis: expressions.ordered(GuildEmoji.self),
            stickers: expressions.ordered(Sticker.self))
        return bodies.keepGuild(writer.bytes)
    }

    private mutating func channelOrder() -> [ChannelID] {
        if let known = bodies.channelOrder { return known }
        return bodies.keepChannelOrder(orderedChannels.map(\.id))
    }
}
