import FluxCore
import FluxRealtime

/// A client that returns with the parts of an earlier READY (protocol 10.10).
extension ChatClient {
    /// Far below production's, because the simulated guilds are small.
    private static let partSize = 128

    /// Checks that the parts which it holds, with those which it is sent, are the whole READY (I12).
    func compareParts(with snapshot: ReadySnapshot) {
        let whole = snapshot.json.encoded()
        // After a restore, a client's parts are not those of the state before. Its first ones stand for that.
        for index in heldParts.indices {
            var held = heldParts[index]
            let response = PartsClaim(held.claim)?.response(with: EventParts(whole, size: Self.partSize))
            guard let sent = try? JSON.parse(response ?? []), held.take(sent) == whole else {
                return violate("I12: READY in parts differs from the whole one")
            }
            if index == 0 { heldParts = [held, heldParts.count > 1 ? heldParts[1] : held] }
        }
    }
}

extension ReadySnapshot {
    /// In the shape of READY.
    fileprivate var json: JSON {
        func channel(_ id: ChannelID) -> JSON {
            let head = head(of: id)
            return ["id": JSON(id), "last_seq": JSON(Int(head.sequence)), "epoch": JSON(Int(head.epoch))]
        }
        let guilds = guilds.sorted { $0.key < $1.key }.map { id, guild -> JSON in
            [
                "id": JSON(id), "roles": .array(guild.roles.map { JSON($0) }),
                "channels": .array(guild.visibility.channels.sorted().map(channel)),
            ]
        }
        let relationships = user.relationships.sorted { $0.key < $1.key }.map { id, kind -> JSON in
            ["id": JSON(id), "type": JSON(Int(kind.rawValue))]
        }
        let states = badges?.states.values.joined().map(\.state) ?? []
        let readStates = states.sorted { $0.channelID < $1.channelID }.map { state -> JSON in
            [
                "id": JSON(state.channelID), "last_message_id": JSON(state.lastMessageID),
                "mention_count": JSON(state.mentionCount),
            ]
        }
        return [
            "guilds": .array(guilds), "private_channels": .array(user.heads.keys.sorted().map(channel)),
            "relationships": .array(relationships), "read_state": .array(readStates),
        ]
    }
}
