import FluxAPI
import FluxCore
import FluxStore
import Logging

/// What the two directions of a bridged channel have in common. Each has one of these, and a task of its own.
final class ChannelBridge {
    enum Direction: String, CaseIterable {
        case incoming = "from Discord"
        case outgoing = "to Discord"
    }

    let id: ChannelID
    let bridge: DiscordBridge
    let inbox: BridgeInbox
    let client: DiscordClient
    let bot: UserID
    let pairs: BridgedMessages
    var remote = RemotePermissions()
    private let direction: Direction
    private var failures = 0

    init(
        _ direction: Direction, in id: ChannelID, of bridge: DiscordBridge, inbox: BridgeInbox, client: DiscordClient,
        bot: UserID
    ) {
        (self.direction, self.id, self.bridge, self.inbox) = (direction, id, bridge, inbox)
        (self.client, self.bot) = (client, bot)
        pairs = BridgedMessages(in: id, bridge.runner.database)
    }

    var database: Database { bridge.runner.database }
    var authors: ImportedAuthors { ImportedAuthors(of: bridge.guild, in: database) }

    /// Ends when it is cancelled. Throws if the token is wrong or another node has taken over, and retries everything else.
    /// - Parameter step: does a bounded part of the work, and returns whether there was any.
    func run(_ step: () async throws -> Bool) async throws {
        for await _ in inbox.wakeups(direction) {
            do {
                while try await step() {
                    try Task.checkCancellation()
                    noteProgress()
                }
                noteProgress()
                inbox.changeStatus { $0.waitingSince[direction] = nil }
            } catch {
                try Task.checkCancellation()
                let failure = BridgeFailure(error)
                if failure.scope == .bridge { throw error }
                if failures == 0 { log("a bridged channel is interrupted", failure.text) }
                failures += 1
                inbox.changeStatus { $0.errors[direction] = failure.text }
                noteWaiting()
                try await Task.sleep(for: failure.backoff(after: failures))
            }
        }
    }

    /// - Parameter time: when the message that is next was written. Without one, an earlier time stays.
    func noteWaiting(since time: Timestamp? = nil) {
        inbox.changeStatus { $0.waitingSince[direction] = time ?? $0.waitingSince[direction] ?? .now() }
    }

    /// Names a message that did not cross as it was. The text must hold nothing of what it says.
    func noteSkipped(_ text: String) {
        log("the bridge skipped something", text)
        inbox.changeStatus { $0.skipped = Bridges.Skip(text: text, time: .now()) }
    }

    func noteError(_ text: String?) { inbox.changeStatus { $0.errors[direction] = text } }

    private func noteProgress() {
        failures = 0
        noteError(nil)
    }

    private func log(_ message: String, _ error: String) {
        bridge.runner.logger.warning(
            "\(message)", metadata: ["channel": "\(id)", "direction": "\(direction.rawValue)", "error": "\(error)"])
    }
}
