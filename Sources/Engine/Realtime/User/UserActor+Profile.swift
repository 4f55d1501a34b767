import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// The account's own face.
extension UserActor {
    /// Body: the partial own user. The user's sessions hear it at once, and others through the outbox.
    func updateProfile(_ command: UserCommand) async throws -> CommandReply {
        guard await turns.enter() else { throw APIError.notCommitted }
        defer { turns.leave() }
        if let reply = try await replyToEarlierTry(of: command) { return reply }
        let changed = try ProfileEdit.apply(command.body, to: user)
        let reply = CommandReply.ok { changed.writeOwn(to: &$0) }
        if changed != user {
            let isVisible = JSON.written { changed.write(to: &$0) } != JSON.written { user.write(to: &$0) }
            let notices = try await profileNoticesToGuilds() + (isVisible ? peerNotices() : [])
            let statements = [Statement.updateUser(changed)] + (notices.isEmpty ? [] : [.insertOutbox(notices)])
            switch await outcome(of: statements, record(of: command, answered: reply)) {
            case .refused(.constraint("users_username_key", _)):
                throw APIError.form(
                    ["username"], code: "USERNAME_ALREADY_TAKEN", message: "Username is already taken.")
            case .refused(.constraint("users_email_key", _)):
                throw APIError.form(
                    ["email"], code: "EMAIL_ALREADY_REGISTERED", message: "Email is already registered.")
            case let result: try result.get()
            }
            showProfile(changed)
            profileChangedAt = services.clock.milliseconds
            services.announceChanged(changed)
            services.hintLater(notices.compactMap(\.target))
        } else {
            try await commitNothing()
        }
        return reply
    }

    /// The account's public face changed and is committed.
    distributed func profileChanged() async throws {
        do {
            guard let changed = try await services.userReads.find(userID) else { return }
            showProfile(changed)
            profileChangedAt = services.clock.milliseconds
            services.announceChanged(changed)
            let notices = try await profileNoticesToGuilds() + peerNotices()
            guard !notices.isEmpty else { return }
            try await commit([.insertOutbox(notices)])
            await services.hint(notices.compactMap(\.target))
        } catch is StoreError { throw APIError.notCommitted }
    }

    /// Shows the user's sessions whether a second factor is stored.
    func readSecondFactor() async throws -> CommandReply {
        guard await turns.enter() else { throw APIError.notCommitted }
        defer { turns.leave() }
        guard let stored = try? await services.userReads.find(userID) else { throw APIError.notCommitted }
        showProfile(stored)
        return .nothing
    }

    func showProfile(_ changed: User, shown: Shown = .all) {
        user = changed
        services.users.remember([user])
        var writer = JSONWriter()
        user.writeOwn(to: &writer)
        emit(.userUpdate, body: writer.bytes, shown: shown)
    }

    /// Shows the user's sessions the stored profile of somebody else, wherever they hold it outside of guilds.
    func showProfile(of peerID: UserID, in channelIDs: [ChannelID]) async throws {
        guard !user.isBot, let peer = try await services.users.reload(peerID) else { return }
        if let relationship = state.relationships[peerID]?.relationship {
            let event = UserEvent(.relationshipUpdate) { relationship.write(to: &$0, peer: peer) }
            emit(event.kind, body: event.body)
        }
        guard channelIDs.contains(where: openDirects.contains) else { return }
        for var channel in try await services.channelReads.batch(channelIDs).values {
            guard openDirects.contains(channel.id), channel.recipients.contains(userID) else { continue }
            let others = try await people(in: channel)
            conversations.bringUp(&channel)
            let event = UserEvent(.channelUpdate) { channel.write(to: &$0, recipients: others) }
            emit(event.kind, body: state.markingRequest(event.body, of: channel.id))
        }
    }

    /// Repeats a recent change of the profile or the blocks. A guild or group that was adding the user just then has read the old one, and was not told.
    func repeatProfile(toGuilds guilds: [GuildID], toPeers: Bool) async throws {
        guard hasNewProfile || isRecent(blocksChangedAt) else { return }
        var notices = try guildNotices().filter { $0.target.map { guilds.contains($0.id) } ?? false }
        if toPeers, hasNewProfile { notices += try await peerNotices() }
        guard !notices.isEmpty else { return }
        try await commit([.insertOutbox(notices)])
        services.hintLater(notices.compactMap(\.target))
    }

    var hasNewProfile: Bool { isRecent(profileChangedAt) }

    private func isRecent(_ moment: UInt64?) -> Bool {
        moment.map { services.clock.milliseconds < $0 + Self.joinMilliseconds } ?? false
    }

    /// Tells somebody that the account in their relationship looks different.
    func profileNotice(to peerID: UserID) throws(APIError) -> OutboxEntry {
        UserNotice.peerChanged(userID, []).entry(id: try services.identifiers.next(), to: peerID, at: .now())
    }

    /// How long a join may take, as any call.
    private static var joinMilliseconds: UInt64 { 30_000 }

    /// Tells those who have a relationship with the user, or one of the user's most recent DMs, that the account looks different.
    private func peerNotices() async throws(APIError) -> [OutboxEntry] {
        await settleOpenings()
        let list: [DirectMessage]
        var shared: [UserID: [ChannelID]]
        do {
            // In this order, a DM that gets its first message in between is not missed.
            shared = try await services.directMessages.unlisted(for: userID)
            list = try await services.conversationLists.value(of: userID) ?? []
        } catch { throw .notCommitted }
        for side in state.relationships.values where side.kind != nil || side.isBlockedEitherWay {
            shared[side.peerID] = shared[side.peerID] ?? []
        }
        for direct in list {
            for id in direct.channel.recipients where id != userID { shared[id, default: []].append(direct.channel.id) }
        }
        return try notices(shared.mapValues { .peerChanged(userID, $0) })
    }

    /// Also tells the guilds that have suspended a bot, because they keep its account for its return.
    private func profileNoticesToGuilds() async throws(APIError) -> [OutboxEntry] {
        guard user.isBot else { return try guildNotices() }
        // One of these may suspend it during the query.
        var others = Set(guildIDs)
        do { others.formUnion(try await services.memberships.guildIDs(suspending: userID)) } catch {
            throw .notCommitted
        }
        return try guildNotices(and: others)
    }

    /// Tells the user's guilds that the account looks different, or blocks other people.
    /// - Parameter others: further guilds to tell.
    func guildNotices(and others: Set<GuildID> = []) throws(APIError) -> [OutboxEntry] {
        let now = Timestamp.now()
        var entries: [OutboxEntry] = []
        for guildID in guildIDs + others.subtracting(guildIDs) {
            entries.append(
                GuildNotice.userChanged(userID).entry(id: try services.identifiers.next(), to: guildID, at: now))
        }
        return entries
    }
}
