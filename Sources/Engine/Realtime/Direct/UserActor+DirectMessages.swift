import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

extension UserActor {
    /// An event of a DM. The first message of one that is not open opens it (protocol 7.9).
    func receive(_ event: DirectEvent) {
        // The event is late, or the user was added again. Then the stored log makes up for it.
        guard !leftGroups.contains(event.channelID) else { return compareSoon() }
        let isFollowed = loop.relays.hasSubscribers(publisher.key)
        perform(
            conversations.receive(
                event, isFollowed: isFollowed, reign: reign(over: event.channelID), at: services.clock.milliseconds))
    }

    /// The most recently active of the conversations that the user has open, or a page of all.
    func listDirectMessages(_ page: JSON) async throws -> CommandReply {
        await settleOpenings()
        let stored: [DirectMessage]
        do {
            if let limit = page["limit"]?.intValue {
                stored = try await services.directMessages.page(
                    of: userID, after: page["after"]?.snowflakeValue, limit: limit)
            } else {
                stored = try await services.directMessages.list(of: userID)
            }
        } catch { throw APIError.notCommitted }
        let list = try await conversations(stored)
        return .ok { write(list, to: &$0) }
    }

    /// Opens the conversation with another user, the same one every time, or begins one with several.
    func openDirectMessage(_ command: UserCommand) async throws -> CommandReply {
        let recipients = try Self.recipients(of: command.body)
        guard !recipients.contains(userID), let peerID = recipients.first else { throw APIError.invalidRecipients }
        if recipients.count > 1 { return try await beginGroup(with: recipients, command) }
        let channelID: ChannelID
        do {
            guard let peer = try await services.users.user(peerID) else { throw APIError.invalidRecipients }
            if let known = try await services.directMessages.find(userID, peerID) {
                channelID = known
            } else {
                channelID = try await makeDirectMessage(with: peer)
            }
        } catch is StoreError { throw APIError.notCommitted }
        services.channels.learn(channelID, ChannelLocation(guildID: nil))
        var reply = try await services.channel(channelID).perform(
            ChannelCommand(caller: command.caller, operation: .get))
        // The other one has opened it too, but asked for nothing yet.
        if try ChannelReply(reply).lastMessageID == nil { await acceptMessageRequest(channelID) }
        // Last, so that a close cannot come between the commit and the event.
        try await commit([.openDirectMessage(channelID, userID: userID)])
        reply = CommandReply(status: reply.status, body: opening(reply.body, of: channelID))
        let wasOmitted = directActivity.takeOmitted(channelID)
        if openDirects.insert(channelID).inserted || wasOmitted { emit(.channelCreate, body: reply.body) }
        return reply
    }

    /// Takes a conversation off the user's list; the next message brings it back.
    func closeDirectMessage(_ channelID: ChannelID, _ command: UserCommand) async throws -> CommandReply {
        guard await turns.enter() else { throw APIError.notCommitted }
        defer { turns.leave() }
        if let reply = try await replyToEarlierTry(of: command) { return reply }
        let reply = try await services.channel(channelID).perform(
            ChannelCommand(caller: command.caller, operation: .get))
        if try await isOpen(channelID) {
            let newest = try ChannelReply(reply).lastMessageID
            try await commit(
                [.closeDirectMessage(channelID, userID: userID, newest: newest)],
                record(of: command, answered: reply))
            openDirects.remove(channelID)
            emit(.channelDelete, body: reply.body)
            // A message that came during the commit found it still open.
            if let last = conversations.head(of: channelID)?.lastMessageID, last > newest ?? MessageID(0) {
                openIfClosed(channelID, body: reply.body, shown: .all)
            }
        } else {
            try await commitNothing()
        }
        return reply
    }

    /// The actor knows only the most recently active conversations.
    private func isOpen(_ channelID: ChannelID) async throws(APIError) -> Bool {
        if openDirects.contains(channelID) { return true }
        do { return try await services.directMessages.isOpen(channelID, for: userID) } catch { throw .notCommitted }
    }

    /// Conversations with their people, as far as Postgres and the actor know.
    func conversations(_ list: [DirectMessage]) async throws -> [(channel: Channel, others: [User])] {
        do {
            let people = try await services.users.users(Set(list.flatMap(\.channel.recipients)))
            return list.map { direct in
                var channel = direct.channel
                conversations.bringUp(&channel)
                return (channel, direct.channel.recipients.filter { $0 != userID }.compactMap { people[$0] })
            }
        } catch { throw APIError.notCommitted }
    }

    /// Who is asked for, each once.
    private static func recipients(of body: JSON) throws(APIError) -> [UserID] {
        if let single = body["recipient_id"]?.snowflakeValue { return [single] }
        if let list = body["recipients"]?.arrayValue {
            var ids: [UserID] = []
            for element in list.prefix(GroupChange.recipientLimit) {
                guard let id = element.snowflakeValue else { throw .invalidRecipients }
                if !ids.contains(id) { ids.append(id) }
            }
            guard !ids.isEmpty, list.count <= GroupChange.recipientLimit else { throw .invalidRecipients }
            return ids
        }
        throw .form(["recipient_id"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
    }
}
