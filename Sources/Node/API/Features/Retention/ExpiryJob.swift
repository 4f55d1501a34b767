import FluxCommands
import FluxCore
import FluxStore

/// Finds what has expired and asks its owners to remove it. Each policy has passes of bounded steps, and any node may take the next step.
///
/// A channel checks the policy and the pins again as it deletes, so a step may run twice or late.
struct ExpiryJob: Sendable {
    /// The most messages of a step and of a command, and the most threads of a step.
    private static let batch = (step: 500, command: 100, threads: 50)
    /// No command begins after this, so that a step ends before its row is given out again.
    private static let stepTime = Duration.seconds(5)
    /// The cursor's place after a channel that has failed.
    private static let endOfChannel = MessageID(UInt64(Int64.max))
    private static let retrySeconds = 30

    private struct Failure: Error, CustomStringConvertible {
        let channel: ChannelID
        let cause: any Error

        var description: String { "channel \(channel) is skipped until the next pass: \(cause)" }
    }

    let owners: any Owners
    let database: Database

    var job: Job { Job("retention.expire", due: Retentions.due, in: database) { try await step($0) }.deferrable }

    /// A channel that fails must not hold up the others, so its error is thrown after the cursor has passed it.
    private func step(_ item: DueTable.Item) async throws {
        let (store, begun) = (Retentions(database), ContinuousClock.now)
        guard var pass = try await store.pass(item) else { return }
        let followsFailure = pass.cursor?.message == Self.endOfChannel
        var failure: Failure?
        if try await expireMessages(&pass, until: begun + Self.stepTime, &failure),
            try await deleteEmptyThreads(pass.messages, until: begun + Self.stepTime, &failure)
        {
            try await pass.messages.eraseKept()
            pass.cursor = nil
            let retries = followsFailure || failure != nil
            try await store.save(pass, dueIn: retries ? Self.retrySeconds : pass.messages.retention.checkInterval)
        } else {
            // The pause is longer than the step, so a busy server gets less of this work.
            try await store.save(pass, dueIn: Int((ContinuousClock.now - begun).components.seconds) + 1)
        }
        if let failure { throw failure }
    }

    /// Returns whether the pass has reached the last message.
    private func expireMessages(
        _ pass: inout Retentions.Pass, until deadline: ContinuousClock.Instant, _ failure: inout Failure?
    ) async throws
        -> Bool
    {
        let page = try await pass.messages.page(after: pass.cursor, limit: Self.batch.step)
        var rest = page[...]
        while let channel = rest.first?.channel {
            let part = rest.prefix(Self.batch.command).prefix { $0.channel == channel }
            _ = try await attempt(in: channel, &failure) {
                try await owners.perform(
                    ChannelCommand(caller: .nobody, operation: .expire(part.map(\.message))), on: channel)
            }
            guard failure == nil else {
                pass.cursor = (channel, Self.endOfChannel)
                return false
            }
            pass.cursor = part.last
            rest.removeFirst(part.count)
            if .now > deadline { return false }
        }
        return page.count < Self.batch.step
    }

    /// Returns whether no more can be deleted.
    private func deleteEmptyThreads(
        _ expired: ExpiredMessages, until deadline: ContinuousClock.Instant, _ failure: inout Failure?
    ) async throws
        -> Bool
    {
        var deleted = 0
        for id in try await expired.emptyThreads(limit: Self.batch.threads) {
            let command = GuildCommand(
                caller: .nobody, idempotencyKey: .random(in: 1 ... .max), operation: .thread(.expire, id))
            let reply = try await attempt(in: id, &failure) { try await owners.perform(command, on: expired.guild) }
            if let reply {
                deleted += try DeletedCount(reply).count
            }
            if deleted > 0, .now > deadline { break }
        }
        return deleted == 0
    }

    /// A channel or guild that was deleted meanwhile takes its messages along, so that is no failure.
    private func attempt(in channel: ChannelID, _ failure: inout Failure?, _ perform: () async throws -> CommandReply)
        async throws -> CommandReply?
    {
        do { return try await perform() } catch {
            try Task.checkCancellation()
            if (error as? APIError)?.status != 404 { failure = Failure(channel: channel, cause: error) }
            return nil
        }
    }
}
