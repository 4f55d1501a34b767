import Distributed
import FluxCluster
import FluxCore
import FluxStore

/// Follows who wrote last in a post. That is kept in memory and found again by loading, so a message stores nothing for it.
extension GuildHome {
    /// A message was shown. The function `awaits_author` applies the same rule in Postgres.
    func wrote(_ message: Message, by author: User) {
        guard state?.threads.posts.contains(message.channelID) == true, message.kind.isSentByPeople else { return }
        let isAuthor = state?.threads[message.channelID]?.ownerID == message.authorID
        // A bot that greets every question has answered none.
        if isAuthor || !author.isBot { set(awaitsAuthor: !isAuthor, of: message.channelID) }
    }

    /// Asks Postgres who wrote last, after messages have gone or have come in another way than by being sent.
    func rereadLastWriter(of id: ChannelID) {
        guard state?.threads.posts.contains(id) == true, let actor, rereadPosts.insert(id).inserted else { return }
        Task {
            await actor.whenLocal { (guild: isolated GuildActor) in
                _ = await guild.services.logger.attempt("find who wrote last in post \(id)") {
                    try await guild.home.readLastWriter(of: id)
                }
            }
        }
    }

    private func readLastWriter(of id: ChannelID, isolation: isolated (any Actor)? = #isolation) async throws {
        defer { rereadPosts.remove(id) }
        try await retain([id])
        defer { release([id]) }
        while isCurrent, let before = state?.threads[id]?.thread {
            // The commit also waits for the messages and deletions that are ahead of it in the lane.
            try await loop.commit(.statements([.renewAwaitsAuthor(of: id)]), slot: Slot(of: guildID), epoch: epoch)
                .get()
            let awaitsAuthor = try await Posts(loop.services.database).awaitsAuthor(id)
            let after = state?.threads[id]?.thread
            if isCurrent, after?.totalSent == before.totalSent, after?.messageCount == before.messageCount {
                return set(awaitsAuthor: awaitsAuthor, of: id)
            }
        }
    }

    private func set(awaitsAuthor: Bool, of id: ChannelID) {
        guard state?.threads[id]?.post?.awaitsAuthor == !awaitsAuthor else { return }
        state?.threads.modify(id) { $0.post?.awaitsAuthor = awaitsAuthor }
        announceState(of: id)
    }

    /// Tells clients the state of an open post. It does nothing for any other channel.
    func announceState(of id: ChannelID) {
        guard let thread = state?.threads[id], let post = thread.post, post.state.isOpen,
            let audience = state?.audience(of: id), loop.services.database.version.allows(.seven)
        else { return }
        publish(
            GuildEvent.object(.postStateUpdate, audience: audience) { writer in
                writer.field("id", id)
                writer.field("guild_id", thread.guildID)
                writer.field("parent_id", thread.parentID)
                writer.field("state", post.state.name)
            })
    }
}
