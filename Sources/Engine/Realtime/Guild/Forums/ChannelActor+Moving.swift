import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// A channel's part in moving one of its messages into a forum. The deletion and the post are one transaction, so the message
/// is always in exactly one place (I11).
extension ChannelActor {
    /// Answers with the post, also to a repeat (I4).
    func move(
        _ id: MessageID, to postID: ChannelID, files: [AttachmentID], copies: [AttachmentID], _ command: ChannelCommand
    ) async throws -> CommandReply {
        guard !isDirect else { throw APIError.notInDirectMessage }
        guard await postTurns.enter() else { throw APIError.notCommitted }
        defer { postTurns.leave() }
        var post: Channel?
        do { post = try await Threads(services.database).batch([postID]).first } catch { throw APIError.notCommitted }
        if post == nil {
            // An edit that is still to be retracted must not be moved.
            await settle()
            post = try await withMessage(id) { channel, _, message in
                try channel.check(Self.moveRight(of: command.caller))
                guard message.canBeMoved, try await !channel.hasRestorableFiles(message) else {
                    throw APIError.cannotBeMoved
                }
                // Its author has changed the files since they were copied.
                guard message.attachments.map(\.id) == files, copies.count == files.count else {
                    throw APIError.notCommitted
                }
                let first = message.moved(to: postID, copies: copies, epoch: channel.state.epoch)
                return try await channel.home?.actor?.whenLocal { (guild: isolated GuildActor) in
                    try await guild.move(MessageMove(original: message, first: first, command: command), from: channel)
                }
            }
        }
        guard let post else { throw SlotLoss.notBegun }
        return .created { post.write(to: &$0, reader: command.caller.userID) }
    }

    /// Files that a new retention has removed can return only to the message that had them.
    private func hasRestorableFiles(_ message: Message) async throws(APIError) -> Bool {
        guard message.flags & Retention.filesExpiredFlag != 0 else { return false }
        do { return try await KeptMessages(services.database).holds(message.id, in: channelID) } catch {
            throw .notCommitted
        }
    }

    /// Deletes the original, and commits the post's statements with that.
    /// - Throws: `Overtaken` if it has changed since the move was planned.
    func removeOriginal(of move: MessageMove, with arrival: [Statement]) async throws {
        let (message, caller) = (move.original, move.command.caller)
        try await record(
            .messageDelete, about: message.id, by: nil,
            provided: {
                guard active[message.id]?.message == message else { throw Overtaken() }
                try check(Self.moveRight(of: caller))
                // A stolen account empties a channel this way too. The hold that this may cause stops only the next move.
                if caller.userID != message.authorID { home?.count(deletedMessages: 1, at: move.first.id, by: caller) }
            },
            makeBody: { self.body.messageDelete(message.id, sequence: $0) },
            makeChange: { entry in
                var entry = entry
                entry.arrival = arrival
                return .deleteMessages([message.id], self.channelID, entry)
            },
            messages: [MessageTransition(former: message, message: nil)],
            shown: { $0.active[message.id]?.markDeleted() })
    }

    /// The notice has no text, because its readers may not be those of the post. It mentions the author.
    func postMoveNotice(naming postID: ChannelID, for authorID: UserID, by userID: UserID, key: UInt64) async throws {
        guard let mover = conversation.participant(userID) else { return }
        let author = conversation.participant(authorID)?.user
        try await storeNotice(.messageMoved, by: mover, mentions: author.map { [$0] } ?? [], key: key) { notice in
            notice.reference = MessageReference(channelID: postID, messageID: MessageID(0), guildID: notice.guildID)
        }
    }

    private static func moveRight(of caller: Caller) -> WriteRight {
        WriteRight(caller: caller, needed: [.manageMessages, .readMessageHistory], reachesOthers: true)
    }
}
