import FluxCommands
import FluxCore

/// Commands that a guild gives itself, such as archiving idle threads. They run one at a time, so that a flood of them cannot hold up a
/// moderator's command. At most 1,000 wait; further ones are dropped.
final class OwnCommands {
    private let queue: AsyncStream<(GuildCommand, EventCause?)>.Continuation

    init(of guildID: GuildID, services: RealtimeServices) {
        let (commands, queue) = AsyncStream.makeStream(
            of: (GuildCommand, EventCause?).self, bufferingPolicy: .bufferingOldest(1_000))
        self.queue = queue
        Task { [weak services] in
            for await (command, cause) in commands {
                do {
                    let guild = try services?.guild(guildID)
                    _ = try await RequestTrace.with(cause?.trace) { try await guild?.perform(command) }
                } catch let refusal as APIError where refusal.status < 500 {
                    // The member or thread has gone meanwhile.
                } catch {
                    services?.logger.warning("guild \(guildID) could not finish \(command.operation): \(error)")
                }
            }
        }
    }

    deinit { queue.finish() }

    func add(_ command: GuildCommand) { queue.yield((command, .current)) }
}
