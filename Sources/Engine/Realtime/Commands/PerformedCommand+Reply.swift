import FluxCommands
import FluxCore
import FluxStore

extension PerformedCommand {
    /// Creates the record that is stored with a command's changes; nil for one that the edge does not repeat.
    init?(_ idempotencyKey: UInt64, of targetKey: Snowflake, answered reply: CommandReply, at now: Timestamp = .now()) {
        guard idempotencyKey != 0 else { return nil }
        self.init(
            targetKey: targetKey, idempotencyKey: idempotencyKey, performedAt: now, status: reply.status,
            body: reply.body)
    }

    var reply: CommandReply { CommandReply(status: status, body: body) }
}

extension RealtimeServices {
    /// Returns the original reply to a command if it was already carried out, by whichever owner.
    /// - Throws: `.notCommitted` if Postgres cannot say.
    func reply(
        to idempotencyKey: UInt64, of targetKey: Snowflake, knowing keys: PerformedKeys
    ) async throws(APIError) -> CommandReply? {
        guard idempotencyKey != 0, keys.mayHold(idempotencyKey, at: clock.milliseconds) else { return nil }
        do { return try await performedCommands.find(idempotencyKey, of: targetKey)?.reply } catch {
            throw .notCommitted
        }
    }
}
