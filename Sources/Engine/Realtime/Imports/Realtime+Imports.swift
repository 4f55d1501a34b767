import FluxCluster
import FluxCore
import FluxStore

/// Imports and claims write past the actors. These functions bring the actors' memory up to date.
extension Realtime {
    /// Serves a guild that an import has written, and shows it to its owner's sessions.
    public func announce(_ imported: FinishedImport) async throws {
        try await services.guild(imported.guild).leaveIfAbsent(channels: imported.channels)
        let notice = UserNotice.membership(imported.guild).entry(id: try mintID(), to: imported.owner, at: .now())
        try await imported.markAnnounced(with: notice)
        await services.hint([.user(imported.owner)])
    }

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
