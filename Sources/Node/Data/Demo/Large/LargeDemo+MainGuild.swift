import FluxCore
import FluxStore

extension LargeDemo {
    private struct Roles {
        let moderator, muted, verified: RoleID
        /// Members choose these, the first ones most often. Some open a category.
        let interests: [RoleID]
    }

    mutating func addMainGuild() {
        add(
            Guild(
                id: guildID, name: "The Open Workshop", ownerID: id(of: .owner),
                description: "People who make and mend things, and help each other with it.",
                defaultMessageNotifications: 1))
        let roles = addRoles()
        addMembers(with: roles)
        let (rooms, forum) = addChannels(with: roles)
        // Channel n gets 1/n of the first one's messages.
        let first = Double(8_500 * growth) / rooms.indices.reduce(0) { $0 + 1 / Double($1 + 1) }
        for (index, room) in rooms.enumerated() {
            history.conversations.append(.init(in: room, count: Int(first) / (index + 1) + 1, period: founded...now))
        }
        for number in 0..<200 * growth {
            let period = someDay(after: number < 10 ? now.adding(seconds: -2 * Self.day) : founded)
            history.conversations.append(
                .init(
                    in: identifiers.next(at: period.lowerBound), count: 2 + number % 7, period: period,
                    parentID: number.isMultiple(of: 2) ? forum : rooms[number % 5]))
        }
        for number in 0..<30 * scale {
            let code = number == 0 ? "workshop" : String(String(random.next(), radix: 36).suffix(8))
            let inviter = history.users[number]
            let invite = Invite(
                code: code, guildID: guildID, channelID: rooms[0], inviterID: inviter.id, maxAge: 0,
                createdAt: inviter.createdAt)
            history.statements.append(.insertInvite(invite))
        }
    }

    mutating func addPlugins(_ setup: DemoPlugins.Setup) throws {
        history.finalStatements = try plugins?.statements(setup, at: now, &identifiers) ?? []
    }

    private mutating func addRoles() -> Roles {
        let moderating: Permissions = [
            .kickMembers, .banMembers, .moderateMembers, .manageMessages, .pinMessages, .manageThreads,
            .manageNicknames, .manageRoles, .viewAuditLog, .muteMembers, .moveMembers,
        ]
        let names = ["Moderators", "Muted"] + LargeDemoWords.crafts + LargeDemoWords.otherRoles + ["Verified"]
        let colors = [0x1F7A6B, 0, 0xB4533C, 0x3C5A8C, 0x7A5AA6, 0]
        let roles = names.enumerated().map { index, name in
            Role(
                id: identifiers.next(at: founded), guildID: guildID, name: name,
                permissions: index == 0 ? moderating : [], color: colors[index % colors.count],
                position: names.count - index, hoist: index == 0 || name == "Mentors", mentionable: index != 1)
        }
        history.statements += roles.map(Statement.insertRole)
        let ids = roles.map(\.id)
        return Roles(moderator: ids[0], muted: ids[1], verified: ids[ids.count - 1], interests: ids[2...].dropLast())
    }

    /// One in fifty has no role. The others are verified, and have up to seven interests.
    private mutating func addMembers(with roles: Roles) {
        for (rank, user) in history.users.prefix(memberCount).enumerated() {
            var held: Set = [roles.verified]
            for _ in 0..<Int.random(in: 0...7, using: &random) { held.insert(roles.interests.favorite(using: &random)) }
            if rank < Self.moderatorCount { held.insert(roles.moderator) }
            if rank % 500 == 498 { held.insert(roles.muted) }
            history.members.append(
                Member(
                    userID: user.id, guildID: guildID,
                    nick: rank % 12 == 11 ? LargeDemoWords.person(using: &random).name : nil,
                    roles: rank % 50 == 49 ? [] : held.sorted(), joinedAt: user.createdAt))
        }
    }

    /// Categories of about ten channels. Every third needs a role. Returns the text channels in which members write, and the forum.
    private mutating func addChannels(with roles: Roles) -> (rooms: [ChannelID], forum: ChannelID) {
        let common = [
            Overwrite(id: roles.muted, kind: .role, allow: [], deny: [.sendMessages, .addReactions, .speak]),
            Overwrite(id: roles.moderator, kind: .role, allow: [.viewChannel, .sendMessages], deny: []),
        ]
        let hidden = common + [Overwrite(id: guildID, kind: .role, allow: [], deny: .viewChannel)]
        let readOnly = common + [Overwrite(id: guildID, kind: .role, allow: [], deny: .sendMessages)]
        var position = 0
        func add(_ name: String, _ kind: ChannelKind, in parent: ChannelID?, _ overwrites: [Overwrite]) -> ChannelID {
            var channel = Channel(
                id: identifiers.next(at: founded), kind: kind, guildID: guildID, name: name, position: position,
                parentID: parent)
            position += 1
            if kind.isForum {
                channel.forum = ForumSettings()
                for (name, emoji) in [("Beginner", "🌱"), ("Tools", "🔧"), ("Materials", "🧱"), ("Urgent", "🔥")] {
                    channel.forum?.tags.append(
                        ForumTag(id: identifiers.next(at: founded), name: name, emoji: .standard(emoji)))
                }
            }
            history.statements.append(.insertChannel(channel))
            history.statements += overwrites.map { .putOverwrite($0, channelID: channel.id, guildID: guildID) }
            return channel.id
        }

        let hall = add("Main hall", .category, in: nil, common)
        var rooms = ["general", "show-and-tell", "beginners", "off-topic", "marketplace", "meetups"].map {
            add($0, .text, in: hall, common)
        }
        let forum = add("help", .forum, in: hall, common)
        let (notices, staff) = (add("notices", .text, in: hall, readOnly), add("moderators", .text, in: hall, hidden))
        plugins = DemoPlugins(
            guild: guildID, channel: add("reception", .text, in: hall, common), menu: Array(roles.interests.prefix(5)),
            staff: roles.moderator, topPosition: roles.interests.count + 3)
        gallery = add("gallery", .text, in: hall, common)
        _ = add("Lounge", .voice, in: hall, common)
        let moderators = history.users.prefix(Self.moderatorCount).map(\.id)
        history.conversations += [notices, staff].map {
            .init(in: $0, count: 50 + 10 * growth, period: founded...now, authors: moderators)
        }
        history.rulesChannelID = notices

        for (index, craft) in LargeDemoWords.crafts.prefix(3 * scale - 1).enumerated() {
            let opening = Overwrite(id: roles.interests[index], kind: .role, allow: .viewChannel, deny: [])
            let overwrites = index % 3 == 1 ? hidden + [opening] : common
            let category = add(craft, .category, in: nil, overwrites)
            let prefix = craft.lowercased().replacing(" ", with: "-")
            rooms += LargeDemoWords.rooms.map { add("\(prefix)-\($0)", .text, in: category, overwrites) }
        }
        return (rooms, forum)
    }
}
