import FluxCluster
import FluxCommands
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

    /// Carries out the confirmed and the undone claims of a guild, in Postgres and in the channels' memory.
    public func carryOut(_ move: AuthorMove) async throws {
        for channel in move.channels {
            guard let newest = try await move.run(in: channel) else { continue }
            do {
                _ = try await perform(
                    ChannelCommand(caller: .nobody, operation: .imports(.forget, newest)), on: channel)
            } catch {
                // The channel may have been deleted meanwhile.
                guard error.status == 404 else { throw error }
            }
        }
        try await move.finish()
    }
}
