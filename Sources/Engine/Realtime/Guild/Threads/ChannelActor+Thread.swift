import FluxCluster
import FluxCommands
import FluxCore

/// The rules of archived and locked threads. They do nothing in other channels.
extension ChannelActor {
    private var isArchived: Bool { home?.state?.threads[channelID]?.thread?.isArchived == true }

    /// Holds a send, and its author's later ones, until the guild has unarchived the thread. Clients thus know the thread first.
    func waitForThread(_ send: PendingSend) -> Bool {
        guard isArchived, let home else { return false }
        let author = send.caller.userID
        do throws(APIError) {
            try home.state?.checkLock(of: channelID, for: author)
            if send.admitted == nil { try require(.sendMessages, of: send.caller) }
            try checkAuthor(of: send)
        } catch {
            // The usual path refuses it, or finds that it is a repeat.
            return false
        }
        waitingSends[author] = []
        Task { await self.accept(send, after: .reopen, in: home.guildID) }
        return true
    }

    /// Holds a send likewise until those whom it mentions have joined a private thread. Otherwise they would not get it.
    func waitForMentioned(in message: Message, _ send: PendingSend) -> Bool {
        let author = send.caller.userID
        guard !message.mentions.isEmpty, !send.hasAddedMentioned, let home, let thread = home.state?.threads[channelID],
            thread.kind == .privateThread, home.state?.sees(author, thread) == true
        else { return false }
        let outsiders = home.outsiders(namedIn: message)
        // A message that will be refused adds nobody.
        guard !outsiders.isEmpty, (try? home.state?.checkLock(of: channelID, for: author)) != nil,
            home.state?.screen(message, isNew: true, at: .now()).refusal == nil
        else { return false }
        var send = send
        send.hasAddedMentioned = true
        waitingSends[author] = []
        Task { [send] in
            await self.accept(send, after: .gather, body: .array(outsiders.map { JSON($0) }), in: home.guildID)
        }
        return true
    }

    private func accept(_ send: PendingSend, after operation: ThreadOperation, body: JSON = .null, in guildID: GuildID)
        async
    {
        var failure: (any Error)?
        let command = GuildCommand(
            caller: send.caller, idempotencyKey: .random(in: 1 ... .max), operation: .thread(operation, channelID),
            body: body)
        do { _ = try await services.guild(guildID).perform(command) } catch { failure = error }
        let followers = waitingSends.removeValue(forKey: send.caller.userID) ?? []
        if let failure { send.answer(.failure(failure as? APIError ?? .notCommitted)) } else { accept(send) }
        for follower in followers { accept(follower) }
    }

    /// Refuses a member's change that the thread's state forbids. An archived thread allows only deletions, unless it is a post.
    func checkThread(allows kind: EventKind, by caller: Caller) throws(APIError) {
        let isFrozen = isArchived && home?.state?.threads[channelID]?.post == nil
        if isFrozen, kind != .messageDelete, kind != .messageDeleteBulk { throw .threadArchived }
        switch kind {
        // A lock keeps nobody from taking back their own words, or from cleaning up.
        case .messageDelete, .messageDeleteBulk, .messageReactionRemove, .messageReactionRemoveAll,
            .messageReactionRemoveEmoji:
            break
        default: try home?.state?.checkLock(of: channelID, for: caller.userID)
        }
    }
}
