import FluxCommands
import FluxCore
import FluxStore

extension UserSubject {
    /// The DMs that a stranger has begun and the person has not accepted, each with its sender's id (docs/api/message-requests.md).
    /// Only the recipient's actor knows of them, so nothing that the sender gets from the channel can give one away.
    static let messageRequests = UserSubject(event: { _, _, _ in nil }, ready: nil)
}

extension UserState {
    /// The requests that were never written in.
    static let emptyRequests = UserLookup<UserID, [ChannelID]>(each: { id, user in
        let unlisted = Set(user.state[.messageRequests].keys).subtracting(user.openDirects)
        return try await user.services.directMessages.neverShown(of: Array(unlisted), to: id)
    })

    func isMessageRequest(_ channelID: ChannelID) -> Bool { self[.messageRequests][channelID] != nil }

    var isFullOfMessageRequests: Bool { self[.messageRequests].count >= PersonalTable.messageRequests.limit }

    /// Decides whether a DM that is about to be made is a request.
    func expectDirectMessage(_ proposed: ChannelID, from senderID: UserID, _ planning: UserPlanning) throws(APIError)
        -> UserPlan
    {
        func reply(_ id: ChannelID) -> CommandReply { .ok { $0.json(JSON(id)) } }
        // Of two requests at once, either may be the one that makes the channel. So both use one id.
        if let known = request(from: senderID) { return UserPlan(reply: reply(known)) }
        let kind = relationships[senderID]?.kind
        guard settings.takesMessageRequests, kind != .friend, kind != .outgoing else {
            return UserPlan(reply: reply(proposed))
        }
        var changes: [UserChange] = [.entry(.messageRequests, proposed, Array(senderID.description.utf8))]
        if isFullOfMessageRequests {
            // An ignored one stays, or its sender's next message would notify.
            guard let oldest = try planning.lookups.find(Self.emptyRequests, userID)?.min() else {
                throw .cannotMessageUser
            }
            changes.append(.entry(.messageRequests, oldest, nil))
        }
        return UserPlan(changes: changes, reply: reply(proposed))
    }

    func acceptMessageRequest(_ channelID: ChannelID, _ body: JSON) throws(APIError) -> UserPlan {
        var reader = BodyReader(body.isNull ? [:] : body)
        // Discord's number for "accepted".
        _ = reader.choice("consent_status", of: [2])
        try reader.finish()
        return UserPlan(changes: isMessageRequest(channelID) ? [.entry(.messageRequests, channelID, nil)] : [])
    }

    /// The changes that accept the requests of those who become friends by these.
    func acceptingFriends(in changes: [UserChange]) -> [UserChange] {
        changes.compactMap { change in
            guard case .relationship(let side, _) = change, side.kind == .friend else { return nil }
            return request(from: side.peerID).map { .entry(.messageRequests, $0, nil) }
        }
    }

    /// The requests that these changes begin or end, with their senders.
    func requests(changedBy changes: [UserChange]) -> [ChannelID: UserID] {
        var senders: [ChannelID: UserID] = [:]
        for case .entry(.messageRequests, let id, let new) in changes {
            senders[id] = (new ?? self[.messageRequests][id]).flatMap { UserID(String(decoding: $0, as: UTF8.self)) }
        }
        return senders
    }

    /// A DM's channel object as the person sees it.
    func markingRequest(_ body: [UInt8], of channelID: ChannelID) -> [UInt8] {
        guard isMessageRequest(channelID), let channel = try? JSON.parse(body) else { return body }
        return channel.overlaid(with: [
            "is_message_request": true, "is_message_request_timestamp": .string(channelID.timestamp.iso8601),
        ]).encoded()
    }

    private func request(from senderID: UserID) -> ChannelID? {
        let value = Array(senderID.description.utf8)
        return self[.messageRequests].first { $0.value == value }?.key
    }
}
