import FluxAPI
import FluxCore
import FluxStore
import Foundation

/// Keeps the files of the demo, and gathers the statements that write the rest.
struct DemoWriter {
    let images: ImageStore
    let attachments: AttachmentStore
    let directMessages: DirectMessages
    let passwordHash: String

    /// The statements still to run, in one transaction.
    var statements: [Statement] = []

    let now = Timestamp.now()
    var identifiers = ImportedIdentifiers()
    private var people: [String: UserID] = [:]
    private var announcements = DemoAnnouncements()
    private var plugins: DemoPlugins?

    init(images: ImageStore, attachments: AttachmentStore, directMessages: DirectMessages, passwordHash: String) {
        self.images = images
        self.attachments = attachments
        self.directMessages = directMessages
        self.passwordHash = passwordHash
    }

    /// Goes through all of ``DemoCommunity``.
    mutating func write(setup: DemoPlugins.Setup) async throws {
        let founded = now.adding(seconds: -70 * 86_400)
        let talks = try DemoCommunity.guilds.map { try $0.channels.map { try Talk($0.talk, at: now) } }
        // Who is seen to come made the account then; the others were there from the beginning.
        var arrivals: [String: Timestamp] = [:]
        for line in talks.joined().flatMap(\.lines) where line.hasJoined { arrivals[line.speaker] = line.at }
        for person in DemoCommunity.people {
            try await write(person, at: arrivals[person.username]?.adding(seconds: -300) ?? founded)
        }
        for (guild, talks) in zip(DemoCommunity.guilds, talks) {
            try await write(guild, talks, founded: founded, arrivals: arrivals)
        }
        for conversation in DemoCommunity.conversations { try await write(conversation) }
        for name in DemoCommunity.friends { try befriend(DemoCommunity.visitor, name, isMutual: true) }
        for name in DemoCommunity.askers { try befriend(name, DemoCommunity.visitor, isMutual: false) }
        statements += try plugins?.statements(setup, at: now, &identifiers) ?? []
    }

    // MARK: People

    private mutating func write(_ person: DemoCommunity.Person, at moment: Timestamp) async throws {
        var user = User(
            id: identifiers.next(at: moment), username: person.username, globalName: person.name,
            accentColor: person.accent, bio: person.bio, pronouns: person.pronouns)
        people[person.username] = user.id
        statements += [
            .approveAccounts, .insertUser(user), .insertPassword(hash: passwordHash, of: user.id, at: moment),
        ]
        // An account has no picture at first: its change to one is what takes the file up.
        user.avatar = try await images.keep(person.portrait.bytes, field: "avatar")
        statements.append(.updateUser(user))
        if let status = person.status {
            let settings: JSON = ["custom_status": ["text": .string(status.text), "emoji_name": .string(status.emoji)]]
            statements.append(.setSettings(settings.encoded(), userID: user.id))
        }
    }

    private func id(of name: String) throws -> UserID {
        guard let id = people[name] else { throw Talk.Mistake(description: "nobody is called \(name)") }
        return id
    }

    /// One asks the other to be a friend, who agrees or has not answered.
    private mutating func befriend(_ asker: String, _ other: String, isMutual: Bool) throws {
        let asked = now.adding(seconds: -40 * 60)
        let version = identifiers.next(at: asked)
        let wish = RelationshipHalf(version: version, want: version)
        let answer = isMutual ? wish : RelationshipHalf()
        let (first, second) = (try id(of: asker), try id(of: other))
        statements += [
            .setRelationship(
                RelationshipSide(
                    userID: first, peerID: second, kind: isMutual ? .friend : .outgoing, since: asked, own: wish,
                    peer: answer)),
            .setRelationship(
                RelationshipSide(
                    userID: second, peerID: first, kind: isMutual ? .friend : .incoming, since: asked, own: answer,
                    peer: wish)),
        ]
    }

    // MARK: Places

    private mutating func write(
        _ guild: DemoCommunity.Guild, _ talks: [Talk], founded: Timestamp, arrivals: [String: Timestamp]
    ) async throws {
        let guildID = identifiers.next(at: founded)
        var scribe = DemoHistoryWriter(people: people, guildID: guildID)
        for channel in guild.channels { scribe.channels[channel.name] = identifiers.next(at: founded) }
        for role in guild.roles { scribe.roles[role.name] = identifiers.next(at: founded) }

        var row = Guild(id: guildID, name: guild.name, ownerID: try id(of: guild.owner), description: guild.description)
        row.systemChannelID = guild.channels.first.flatMap { scribe.channels[$0.name] }
        if let badge = guild.badge { row.icon = try await images.keep(badge.bytes, field: "icon") }
        statements += [
            .insertGuild(row),
            .insertRole(Role(id: guildID, guildID: guildID, name: "@everyone", permissions: .everyoneDefault)),
        ]
        for (position, role) in guild.roles.reversed().enumerated() {
            guard let id = scribe.roles[role.name] else { continue }
            statements.append(
                .insertRole(
                    Role(
                        id: id, guildID: guildID, name: role.name, permissions: role.permissions, color: role.color,
                        position: position + 1, hoist: role.isApart, mentionable: true)))
        }
        for name in guild.members {
            let roles = guild.roles.filter { $0.members.contains(name) }.compactMap { scribe.roles[$0.name] }
            statements.append(
                .insertMember(
                    Member(
                        userID: try id(of: name), guildID: guildID, roles: roles, joinedAt: arrivals[name] ?? founded)))
        }
        scribe.emojis = try await writeExpressions(guild.emojis, in: row)
        if guild.owner == DemoCommunity.visitor { try await writeSounds(in: row) }
        try await writeChannels(of: guild, scribe, founded: founded)
        if let channel = scribe.channels["welcome"], let staff = scribe.roles["Wardens"] {
            let menu = guild.roles.filter(\.permissions.isEmpty).compactMap { scribe.roles[$0.name] }
            plugins = DemoPlugins(
                guild: guildID, channel: channel, menu: menu, staff: staff, topPosition: guild.roles.count)
        }
        for event in DemoEvent.all where event.guild == guild.name {
            statements += try await event.statements(id: identifiers.next(at: now), scribe, images: images, at: now)
        }
        statements += try DemoNewMembers(channels: scribe.channels, people: people, now: now)
            .statements(for: row, invite: guild.invite, &identifiers)
        if let door = row.systemChannelID {
            statements.append(
                .insertInvite(
                    Invite(
                        code: guild.invite, guildID: guildID, channelID: door, inviterID: row.ownerID, maxAge: 0,
                        createdAt: founded)))
        }
        for (channel, talk) in zip(guild.channels, talks) {
            guard let channelID = scribe.channels[channel.name] else { continue }
            // Nobody has read what they may not see.
            let readers =
                channel.role.flatMap { name in guild.roles.first { $0.name == name }?.members } ?? guild.members
            let messages = try await write(talk, scribe, in: channelID, readers: readers, unread: channel.unread)
            statements += announcements.statements(
                for: channel, id: channelID, in: row, messages: messages, webhookID: identifiers.next(at: now))
        }
    }

    private mutating func writeChannels(of guild: DemoCommunity.Guild, _ scribe: DemoHistoryWriter, founded: Timestamp)
        async throws
    {
        guard let guildID = scribe.guildID else { return }
        var categories: [String: ChannelID] = [:]
        for (position, channel) in guild.channels.enumerated() {
            guard let id = scribe.channels[channel.name] else { continue }
            if let name = channel.category, categories[name] == nil {
                let category = identifiers.next(at: founded)
                categories[name] = category
                statements.append(
                    .insertChannel(
                        Channel(
                            id: category, kind: .category, guildID: guildID, name: name, position: categories.count)))
            }
            var row = Channel(
                id: id, kind: channel.kind, guildID: guildID, name: channel.name.replacing("-", with: " "),
                position: position, topic: channel.topic, parentID: channel.category.flatMap { categories[$0] })
            if row.kind.isForum { row.forum = forumSettings(founded: founded) }
            statements.append(.insertChannel(row))
            if row.kind.isForum { try await writePosts(in: row, scribe) }
            if row.kind.isForum { publish(row, invite: guild.invite, at: founded) }
            guard let role = channel.role.flatMap({ scribe.roles[$0] }) else { continue }
            for overwrite in [
                Overwrite(id: guildID, kind: .role, allow: [], deny: .viewChannel),
                Overwrite(id: role, kind: .role, allow: .viewChannel, deny: []),
            ] {
                statements.append(.putOverwrite(overwrite, channelID: id, guildID: guildID))
            }
        }
    }

    private mutating func write(_ conversation: DemoCommunity.Conversation) async throws {
        let talk = try Talk(conversation.talk, at: now)
        let members = try conversation.people.map(id)
        let proposed = identifiers.next(at: talk.lines.first?.at ?? now)
        let channelID: ChannelID
        if members.count == 2 {
            // Past the transaction: the table of pairs decides, and one without people does no harm.
            channelID = try await directMessages.channel(of: members[0], and: members[1], proposed: proposed)
        } else {
            channelID = proposed
            statements.append(
                .insertChannel(
                    Channel(
                        id: proposed, kind: .groupDirectMessage, name: conversation.name, recipients: members,
                        ownerID: members[0])))
        }
        statements += members.map { .openDirectMessage(channelID, userID: $0) }
        if conversation.isRequest {
            statements.append(
                PersonalTable.messageRequests.setting(channelID, to: Array("\(members[1])".utf8), of: members[0]))
        }
        try await write(
            talk, DemoHistoryWriter(people: people), in: channelID, readers: conversation.people,
            unread: conversation.unread)
    }

    // MARK: Messages

    @discardableResult
    mutating func write(
        _ talk: Talk, _ scribe: DemoHistoryWriter, in channelID: ChannelID, isPost: Bool = false, readers: [String],
        unread: Int
    ) async throws -> [Message] {
        var files: [Int: [Attachment]] = [:]
        for (index, line) in talk.lines.enumerated() {
            for file in line.files {
                files[index, default: []].append(
                    try await attachments.keep(
                        try DemoHistoryWriter.content(of: file.name), named: file.name,
                        description: file.description.isEmpty ? nil : file.description, in: channelID))
            }
        }
        var messages = try scribe.messages(of: talk, in: channelID, files: files, &identifiers)
        if isPost, !messages.isEmpty { messages[0].message.id = channelID }
        var past = HistoryWriter(of: channelID)
        statements += try past.write(messages)
        if scribe.guildID == nil, readers == DemoSchedules.people, let last = messages.last?.message {
            statements += DemoSchedules.statements(
                of: try id(of: DemoCommunity.visitor), after: last, id: identifiers.next(at: now), at: now)
        }
        for name in readers {
            let read = messages.dropLast(name == DemoCommunity.visitor ? unread : 0).last ?? messages.last
            guard let read = read?.message else { continue }
            let state = ReadState(
                userID: try id(of: name), channelID: channelID, lastMessageID: read.id, updatedAt: read.createdAt)
            statements.append(.setReadState(state, version: 1))
        }
        return messages.map(\.message)
    }
}

/// Gives ids that say that something was made in the past. No node gives such again, and each is given once.
struct ImportedIdentifiers {
    private var count: UInt64 = 0

    mutating func next(at moment: Timestamp) -> Snowflake {
        count += 1
        return Snowflake(Snowflake.lowest(atMilliseconds: moment.milliseconds).rawValue | count & 0x3F_FFFF)
    }
}
