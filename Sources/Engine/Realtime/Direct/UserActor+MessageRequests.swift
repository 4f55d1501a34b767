import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// The actor's part in message requests. `MessageRequests.swift` decides.
extension UserActor {
    /// The id for the user's new DM with somebody. Their actor learns of it before the channel exists, so no message can come first.
    func proposeDirectMessage(to peer: User) async throws -> ChannelID {
        let proposed = try services.identifiers.next()
        guard !peer.isBot, !peer.isDeleted else { return proposed }
        guard let author = try await services.author(userID, writingTo: peer.id) else {
            throw APIError.cannotMessageUser
        }
        guard author.kind.isSubject(to: .messageRequest), author.id != peer.id else { return proposed }
        // The other one's actor knows only the bot, and not whose it is.
        if author.id != userID, try await services.relationships.find(of: peer.id, with: author.id)?.kind == .friend {
            return proposed
        }
        let command = UserCommand(
            caller: Caller(userID: peer.id, isBot: false),
            operation: .expectDirectMessage(proposed: proposed, from: userID))
        do {
            return try JSON.parse(await services.user(peer.id).perform(command).body).snowflakeValue ?? proposed
        } catch CallError.unknownTarget {
            // An older node knows no requests.
            return proposed
        } catch {
            // Any other error would seem to be about this user's own actor or login.
            throw error as? APIError == .cannotMessageUser ? APIError.cannotMessageUser : APIError.notCommitted
        }
    }

    /// Accepts a request because of something else that the user has done. If that fails, the request stays.
    func acceptMessageRequest(_ channelID: ChannelID) async {
        guard state.isMessageRequest(channelID) else { return }
        _ = try? await perform(
            UserCommand(caller: Caller(userID: userID, isBot: false), operation: .acceptMessageRequest(channelID)))
    }

    /// The CHANNEL_UPDATE of each listed request that these changes accept.
    func acceptances(in changes: [UserChange]) async throws(APIError) -> [UserEvent] {
        let senders = state.requests(endedBy: changes)
        guard !senders.isEmpty else { return [] }
        let people: [UserID: User]
        do { people = try await services.users.users(Set(senders.values)) } catch { throw .notCommitted }
        return senders.filter { openDirects.contains($0.key) }.map { id, senderID in
            var channel = directs[id] ?? Channel(id: id, kind: .directMessage)
            conversations.bringUp(&channel)
            let object = JSON.written { channel.write(to: &$0, recipients: people[senderID].map { [$0] } ?? []) }
            return UserEvent(.channelUpdate) {
                $0.json(object.overlaid(with: ["is_message_request": false, "is_message_request_timestamp": .null]))
            }
        }
    }

    /// Writes the user's list of conversations.
    func write(_ list: [(channel: Channel, others: [User])], to writer: inout JSONWriter) {
        writer.beginArray()
        for (channel, others) in list {
            var one = JSONWriter()
            channel.write(to: &one, recipients: others)
            writer.raw(state.markingRequest(one.bytes, of: channel.id))
        }
        writer.endArray()
    }
}
