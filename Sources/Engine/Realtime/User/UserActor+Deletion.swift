import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// A person deletes their account. All that is theirs goes in one transaction, with the word to the others whom it concerns (I11): friends
/// lose them, and guilds let them go (`GuildState.changes(with:)`). Messages stay, under the name that is left.
extension UserActor {
    /// How often another number is drawn when somebody has the one that was drawn. Each has a digit more.
    private static var nameTries: Int { 8 }

    func deleteAccount(_ command: UserCommand) async throws -> CommandReply {
        guard !user.isBot else { throw APIError.onlyPeople }
        try await leaveGroups(command)
        guard await turns.enter() else { throw APIError.notCommitted }
        defer { turns.leave() }
        if let reply = try await replyToEarlierTry(of: command) { return reply }
        guard !user.isDeleted else {
            try await commitNothing()
            return .nothing
        }
        // Writes still in flight would bring deleted data back.
        await settleOpenings()
        let channels: [Channel]
        let restricting: [GuildID]
        let unlisted: [UserID: [ChannelID]]
        do {
            restricting = try await services.memberships.guildIDs(restricting: userID)
            unlisted = try await services.directMessages.unlisted(for: userID)
            channels = try await services.directMessages.all(of: userID)
        } catch { throw APIError.notCommitted }
        var notices = try guildNotices(and: Set(restricting)) + relationshipEndings()
        notices += try self.notices(unlisted.mapValues { .peerChanged(userID, $0) })
        notices += try await withdrawReceipts(from: channels.map(\.id))
        let left = try await commitDeletion(notices, record(of: command, answered: .nothing))
        await vanish(into: left)
        services.hintLater(notices.compactMap(\.target))
        await showDeletion(in: channels)
        return .nothing
    }

    /// Ends whatever there is between the user and others.
    private func relationshipEndings() throws(APIError) -> [OutboxEntry] {
        let now = Timestamp.now()
        var entries: [OutboxEntry] = []
        for side in state.standingRelationships {
            let id = try services.identifiers.next()
            let half = side.ending(version: id, at: now).own
            entries.append(PeerNotice(senderID: userID, half: half).entry(id: id, to: side.peerID, at: now))
        }
        // A block stays, under the name that is left.
        for side in state.relationships.values where side.peer.blocks {
            entries.append(try profileNotice(to: side.peerID))
        }
        return entries
    }

    /// - Returns: what is left of the account.
    private func commitDeletion(_ notices: [OutboxEntry], _ record: PerformedCommand?) async throws -> User {
        let settings = UserSettings.closed(to: guildIDs).json.encoded()
        var bound = 1_000
        for _ in 0..<Self.nameTries {
            bound *= 10
            let left = user.deleted(number: .random(in: 1..<bound))
            let statements: [Statement] =
                [.updateUser(left), .forgetPerson(userID), .setSettings(settings, userID: userID)]
                + (notices.isEmpty ? [] : [.insertOutbox(notices)])
            switch await outcome(of: statements, record) {
            case .refused(.constraint("users_username_key", _)): continue
            case let result:
                try result.get()
                return left
            }
        }
        throw APIError.notCommitted
    }

    /// The user's sessions end, and nothing is left here of who they were.
    private func vanish(into left: User) async {
        presence = PresenceTable()
        announcePresence()
        await enforce(.credentialsRevoked)
        user = left
        profileChangedAt = services.clock.milliseconds
        services.announceDeleted(left)
        state = UserState(LoadedUser(user: left, settings: UserSettings.closed(to: guildIDs).json.encoded()))
        directs = [:]
        openDirects = []
        friends = FriendPresences()
        refreshChosenPresence()
        setAlarm()
    }

    /// The others in the user's conversations see who they were with.
    private func showDeletion(in channels: [Channel]) async {
        let faces = (try? await services.users.users(Set(channels.flatMap(\.recipients)))) ?? [userID: user]
        for channel in channels {
            for recipient in channel.recipients where recipient != userID {
                var writer = JSONWriter()
                channel.write(
                    to: &writer, recipients: channel.recipients.filter { $0 != recipient }.compactMap { faces[$0] })
                let event = DirectEvent(
                    channelID: channel.id, kind: .channelUpdate, body: writer.bytes, head: DirectHead(channel),
                    isLogged: false)
                services.system.invoke(UserCalls.directEvent, on: .user(recipient), event, replyOn: loop.index) { _ in }
            }
        }
    }
}
