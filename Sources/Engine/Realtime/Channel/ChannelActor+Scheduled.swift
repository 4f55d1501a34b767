import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

extension ChannelActor {
    /// Sends a scheduled message, with all checks of a send.
    ///
    /// Postgres stores it once in any case. But delivery runs ahead of the commit, so a second try waits for the first one's
    /// outcome, and asks before it shows anything.
    func send(_ attempt: ScheduledMessage.Attempt, _ command: ChannelCommand, attachments: [Attachment]) async throws
        -> CommandReply
    {
        guard await scheduleTurns.enter() else { throw APIError.notCommitted }
        defer { scheduleTurns.leave() }
        guard let isRunning = try? await ScheduledMessages(services.database).isRunning(attempt) else {
            throw APIError.notCommitted
        }
        guard isRunning else { return .nothing }
        _ = try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Message, any Error>) in
            enqueue(
                PendingSend(
                    caller: command.caller, body: command.body, attachments: attachments, enforcesNonce: false,
                    countsAgainstLimit: true, scheduled: attempt, answer: { continuation.resume(with: $0) }))
        }
        return .nothing
    }
}
