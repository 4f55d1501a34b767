import Distributed
import FluxCluster
import FluxCore
import FluxStore

extension Realtime {
    /// Carries out a confirmed claim, in Postgres and in the channels' memory.
    public func carryOut(_ move: AuthorMove) async throws {
        for channel in move.channels where try await move.run(in: channel) {
            do {
                try await services.channel(channel).replaceAuthor(move.placeholder, with: move.claimant)
            } catch let error as APIError where error.status == 404 {
                // The channel was deleted meanwhile.
            }
        }
        try await move.finish()
    }
}

extension ChannelActor {
    /// Follows a change of author that is already stored.
    distributed func replaceAuthor(_ former: UserID, with author: UserID) {
        state.replaceAuthor(former, with: author)
        for held in active.values where held.message?.authorID == former { held.message?.authorID = author }
    }
}

extension OutboxEntry {
    /// Tells an owner's sessions of the guild that an import has written.
    public static func imported(_ guild: GuildID, owner: UserID, at now: Timestamp) -> OutboxEntry {
        // An import has no minter. The guild's id is from elsewhere or from long ago, so no other entry has it.
        UserNotice.membership(guild).entry(id: guild, to: owner, at: now)
    }
}
