import FluxCommands
import FluxCore

/// Adding the parts of a later import. What the guild has stays as it is, unless an export had left its permissions open.
extension GuildState {
    mutating func plan(_ operation: ImportOperation, member: UserID?, _ request: GuildRequest) throws(APIError)
        -> GuildPlan
    {
        if operation == .add {
            return try add(GuildAdditions(json: request.body, guildID: guild.id, at: request.now), request)
        }
        guard let rights = AuthorRights(json: request.body) else {
            throw .form(["author_id"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
        }
        if operation == .grantProven { return try grant(proven: rights, request) }
        let actor = try actor(of: request)
        try actor.require(.administrator)
        guard let member else { throw .unknownMember }
        return try operation == .grant
            ? grant(rights, to: member, by: actor, request) : revoke(rights, of: member, by: actor)
    }

    private func add(_ additions: GuildAdditions, _ request: GuildRequest) throws(APIError) -> GuildPlan {
        var skipped: [Snowflake] = []
        var seen: Set<RoleID> = []
        let newRoles = additions.roles.filter { roles[$0.id] == nil && seen.insert($0.id).inserted }
        var changes = roleChanges(
            new: newRoles.fitting(ImportLimits.roles - roles.count, \.id, &skipped), known: additions.roles)
        changes += channelChanges(additions.channels, skipped: &skipped)
        let newEmojis = additions.emojis.filter { expressions.emojis[$0.id] == nil }
        for var emoji in newEmojis.fitting(GuildLimits.emojis - expressions.emojis.count, \.id, &skipped) {
            emoji.roles.removeAll { roles[$0] == nil }
            changes.append(.subject(emoji.change(to: emoji)))
        }
        let newStickers = additions.stickers.filter { expressions.stickers[$0.id] == nil }
        changes += newStickers.fitting(Sticker.limit - expressions.stickers.count, \.id, &skipped).map {
            .subject($0.change(to: $0))
        }
        for rule in additions.rules where !autoMod.filters.contains(where: { $0.rule.id == rule.id }) {
            let room = ImportLimits.rules(of: rule.trigger) - autoMod.filters.count { $0.rule.trigger == rule.trigger }
            changes += [rule].fitting(room, \.id, &skipped).map { .subject(AutoModChange.ruleChanged($0)) }
        }
        let newBans = additions.bans.filter { bans[$0.userID] == nil && $0.userID != guild.ownerID }
        let banned = newBans.fitting(GuildLimits.bans - bans.all.count, \.userID, &skipped)
        let accounts = try users(banned.map(\.userID), request)
        for ban in banned {
            if let user = accounts[ban.userID] {
                changes.append(.subject(BanChange.added(ban, user: user, by: guild.ownerID)))
            }
        }
        changes += departure(of: banned.map(\.userID).filter(isMember), keepingRestrictionsFrom: request.now)
        for (id, given) in additions.memberRoles.sorted(by: { $0.key < $1.key }) {
            guard var member = members[id]?.member else { continue }
            let gained = Set(given).subtracting(member.roles + [guild.id]).filter { roles[$0] != nil }.sorted()
            member.roles += gained
            if !gained.isEmpty { changes.append(.memberUpdated(member)) }
        }
        changes += pictureChanges(additions.pictures, at: request.now)
        return GuildPlan(changes: changes, reply: .ok { $0.json(["skipped": .array(skipped.map { JSON($0) })]) })
    }

    /// Fills only the places that are empty.
    private func pictureChanges(_ pictures: [GuildPicture: String], at now: Timestamp) -> [GuildChange] {
        var (changes, changed) = ([GuildChange](), guild)
        for (place, hash) in pictures.sorted(by: { $0.key.id < $1.key.id }) {
            switch place.kind {
            case .icon: changed.icon = guild.icon ?? hash
            case .splash: changed.splash = guild.splash ?? hash
            case .banner: changed.banner = guild.banner ?? hash
            case .role:
                guard var role = roles[place.id], role.icon == nil, role.unicodeEmoji?.isEmpty != false else { break }
                role.icon = hash
                changes.append(.roleUpdated(role))
            case .event:
                guard var event = schedule.all[place.id], event.image == nil else { break }
                event.image = hash
                event.revise(at: now)
                changes.append(.subject(ScheduleChange.saved(event)))
            }
        }
        return changed == guild ? changes : changes + [.guildUpdated(changed)]
    }

    /// A new role takes its former position, and those from there on move up.
    private func roleChanges(new: [Role], known: [Role]) -> [GuildChange] {
        var changes: [GuildChange] = []
        for role in known {
            guard var old = roles[role.id], old.permissions == (old.isEveryone ? .everyoneDefault : []) else {
                continue
            }
            (old.permissions, old.hoist, old.mentionable) = (role.permissions, role.hoist, role.mentionable)
            if old != roles[role.id] { changes.append(.roleUpdated(old)) }
        }
        guard !new.isEmpty else { return changes }
        var order = orderedRoles
        for role in new.sorted(by: { $0.position < $1.position }) {
            order.insert(role, at: min(max(1, role.position), order.count))
        }
        var moves: [RoleID: Int] = [:]
        for (position, var role) in order.enumerated() {
            if roles[role.id] == nil {
                role.position = position
                changes.append(.roleCreated(role))
            } else if role.position != position {
                moves[role.id] = position
            }
        }
        return changes + (moves.isEmpty ? [] : [.rolesMoved(moves)])
    }

    private func channelChanges(_ wanted: [Channel], skipped: inout [Snowflake]) -> [GuildChange] {
        var changes: [GuildChange] = []
        var added: [ChannelID: ChannelKind] = [:]
        var (channelCount, overwrites) = (channels.count, overwriteCount)
        var counts = (activePosts: threads.activePosts.count, active: 0)
        counts.active = threads.active.count - counts.activePosts
        for var channel in wanted where threads[channel.id] == nil && added[channel.id] == nil {
            let parent = channel.parentID.flatMap { added[$0] ?? channels[$0]?.kind }
            if !channel.kind.isThread {
                if parent != .category || channel.kind == .category { channel.parentID = nil }
                let hasRoom =
                    channel.overwrites.isEmpty
                    || overwrites + channel.overwrites.count <= ImportLimits.overwritesOfGuild
                if let old = channels[channel.id] {
                    // A category opens without its closed channels, because each may be private at the source.
                    guard old.overwrites == [.closing(guild.id)] else { continue }
                    if hasRoom {
                        overwrites += channel.overwrites.count
                        changes.append(.channelUpdated(old.opened(as: channel)))
                    } else {
                        skipped.append(channel.id)
                    }
                } else if channelCount < ImportLimits.channels, hasRoom {
                    channelCount += 1
                    overwrites += channel.overwrites.count
                    added[channel.id] = channel.kind
                    changes.append(.channelCreated(channel))
                } else {
                    skipped.append(channel.id)
                }
                continue
            }
            let isPost = parent?.isForum == true && channel.kind == .publicThread
            guard isPost || parent == .text || parent == .news else {
                skipped.append(channel.id)
                continue
            }
            channel.post = isPost ? channel.post ?? PostDetails() : nil
            channel.post?.isPinned = false
            let isFull =
                isPost ? counts.activePosts >= GuildLimits.activePosts : counts.active >= GuildLimits.activeThreads
            if isFull { channel.thread?.isArchived = true }
            if channel.thread?.isArchived == false { if isPost { counts.activePosts += 1 } else { counts.active += 1 } }
            added[channel.id] = channel.kind
            changes.append(.subject(ThreadChange.imported(channel)))
        }
        return changes
    }
}

extension Channel {
    /// A closed channel with what its export could not tell.
    fileprivate func opened(as source: Channel) -> Channel {
        var channel = self
        (channel.overwrites, channel.position, channel.nsfw) = (source.overwrites, source.position, nsfw || source.nsfw)
        channel.parentID = parentID ?? source.parentID
        if forum?.tags.isEmpty == true, let settings = source.forum {
            (channel.forum, channel.topic) = (settings, topic ?? source.topic)
        }
        return channel
    }
}

extension Array {
    /// Those for which there is room. The others' ids are added to `skipped`.
    fileprivate func fitting(_ room: Int, _ id: (Element) -> Snowflake, _ skipped: inout [Snowflake]) -> [Element] {
        skipped += dropFirst(Swift.max(0, room)).map(id)
        return Array(prefix(Swift.max(0, room)))
    }
}
