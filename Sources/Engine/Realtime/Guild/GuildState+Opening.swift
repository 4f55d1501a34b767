import FluxCore

/// The guild data that a member's session is shown when it opens (protocol 6.6, GUILD_CREATE).
extension GuildState {
    /// The answer to a session that opens; nil for those who are no members.
    mutating func opening(_ request: GuildOpeningRequest, at position: StreamPosition, now: Timestamp = .now())
        -> GuildOpening?
    {
        let isLazy = request.hasLazyMembers && members.count > request.largeThreshold
        guard !isDeleted,
            let (visibility, body) = opening(
                for: request.userID, largeThreshold: request.largeThreshold,
                wantsPresences: request.wantsPresences && !isLazy)
        else { return nil }
        var answer = GuildOpening(
            position: position, visibility: visibility, body: body,
            mentions: mentions(for: request.userID, in: visibility, at: now))
        answer.hasLazyMembers = isLazy
        answer.roles = members[request.userID]?.member.roles
        for id in request.readChannels {
            if let thread = threads[id], sees(request.userID, thread) { answer.readThreads.insert(id) }
        }
        return answer
    }

    /// The `d` of GUILD_CREATE without `unavailable`, and what the member may view; nil for those who are no members.
    ///
    /// Put together from parts that are encoded once for all sessions.
    mutating func opening(
        for userID: UserID, largeThreshold: Int, wantsPresences: Bool
    ) -> (visibility: ChannelVisibility, body: [UInt8])? {
        guard let member = members[userID]?.member, let visibility = visibility(of: userID) else { return nil }
        let isLarge = members.count > largeThreshold
        var shown = isLarge ? largeGuildMembers(around: userID, wantsPresences: wantsPresences) : memberIDs
        if isLarge, !voiceStates.isEmpty { shown = Set(shown + voiceStates(in: visibility).map(\.userID)).sorted() }
        var writer = JSONWriter(capacity: 2048 + visibility.channels.count * 420 + shown.count * 720)
        writer.beginObject()
        writer.rawMembers(guildBody())
        writer.field("joined_at", member.joinedAt)
        writer.field("member_count", members.count)
        writer.field("large", isLarge)
        writer.key("channels")
        writer.beginArray()
        for id in channelOrder() where visibility.contains(id) {
            if let channel = channels[id] { writer.raw(bodies.channel(channel)) }
        }
        writer.endArray()
        writer.key("members")
        writer.beginArray()
        for id in shown {
            if let body = fullBody(of: id) { writer.raw(body) }
        }
        writer.endArray()
        writer.key("presences")
        writer.beginArray()
        if wantsPresences {
            for id in shown {
                if let body = bodies.presence(of: id, among: presences, in: guild.id) { writer.raw(body) }
            }
        }
        writer.endArray()
        writeActiveThreads(for: userID, to: &writer)
        writeVoice(in: visibility, to: &writer)
        writer.key("guild_scheduled_events")
        writeEvents(for: userID, in: visibility, withCount: true, to: &writer)
        writer.key("soundboard_sounds")
        writeAll(SoundboardSound.self, to: &writer)
        writer.endObject()
        return (visibility, writer.bytes)
    }

    /// The channels in view in which somebody was notified since the member came.
    package func mentions(for userID: UserID, in visibility: ChannelVisibility, at now: Timestamp) -> GuildMentions {
        guard let member = members[userID]?.member else { return GuildMentions() }
        let arrival = Snowflake.lowest(atMilliseconds: member.joinedAt.milliseconds)
        let newest = newestMentions.filter {
            $0.value > arrival && (visibility.contains($0.key) || follows(userID, thread: $0.key, in: visibility))
        }
        let recent = recentMentions.channels(among: newest, of: member, at: now).compactMap(channel).map {
            ChannelHead(channelID: $0.id, sequence: $0.lastSeq, epoch: $0.epoch)
        }
        return GuildMentions(since: arrival, channels: Array(newest.keys), recent: recent)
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
            to: &writer, roles: orderedRoles, emojis: ordered(GuildEmoji.self), stickers: ordered(Sticker.self))
        return bodies.keepGuild(writer.bytes)
    }

    private mutating func channelOrder() -> [ChannelID] {
        if let known = bodies.channelOrder { return known }
        return bodies.keepChannelOrder(orderedChannels.map(\.id))
    }
}
