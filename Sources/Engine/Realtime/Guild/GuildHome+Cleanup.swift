import FluxCluster
import FluxCore
import FluxStore
import NIOCore

/// Rows that are brought up to date in the background. Loading the guild finds those that a crash or a failed commit has left.
extension GuildHome {
    static let retryDelay = TimeAmount.seconds(10)

    /// Takes deleted roles out of members' rows, writes restored ones there, and unloads archived threads, `GuildLimits.cleanupRows` of each in a step.
    func cleanUp(after delay: TimeAmount = .milliseconds(50)) {
        guard !isCleaningUp, state?.isDeleted == false,
            state?.staleRoles.isEmpty == false || state?.unstoredRoles.isEmpty == false || !unusedThreads.isEmpty
        else { return }
        isCleaningUp = true
        loop.executor.eventLoop.scheduleTask(in: delay) { [weak self, weak loop] in
            guard let self, let loop, isCurrent else { return }
            unloadThreads()
            let restored = nextUnstoredRole()
            do {
                // Also without statements, so that the next step waits for this one.
                try loop.commit(
                    .statements(nextStaleRoles() + restored.statements), slot: Slot(of: guildID), epoch: epoch
                ) { [weak self] result in
                    guard let self else { return }
                    isCleaningUp = false
                    guard result == .committed else { return cleanUp(after: Self.retryDelay) }
                    restored.done(self)
                    cleanUp()
                }
            } catch {
                isCleaningUp = false
                cleanUp(after: Self.retryDelay)
            }
        }
    }

    private func nextStaleRoles() -> [Statement] {
        guard let (id, members) = state?.staleRoles.first else { return [] }
        let rest = members.dropLast(GuildLimits.cleanupRows)
        state?.staleRoles[id] = rest.isEmpty ? nil : Array(rest)
        return [.removeRole(id, from: members.suffix(GuildLimits.cleanupRows), guildID: guildID)]
    }
}
