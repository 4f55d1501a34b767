import FluxAPI
import FluxCommands
import FluxCore
import FluxStore

/// Carries one channel's messages in both directions, one at a time. Its cursors are stored, so any node can go on.
final class ChannelBridge {
    /// A request that got no answer may still arrive for so long.
    static let settleTime = Duration.seconds(10)

    let bridge: DiscordBridge
    let inbox: BridgeInbox
    let downloads: DiscordDownloads
    let bot: UserID
    let pairs: BridgedMessages
    var state: Bridges.BridgedChannel
    var work = BridgeInbox.Work()
    /// Events of the log here that are still to be carried.
    var events: ArraySlice<ChannelEvent> = []
    /// Nothing is sent before: Discord's rate limit, or the wait for a message in doubt.
    var sendsAt = ContinuousClock.now
    /// Why the last message that Discord refused did not get there.
    var lastRefusal: String?
    var remote = RemotePermissions()

    init(
        _ state: Bridges.BridgedChannel, of bridge: DiscordBridge, inbox: BridgeInbox, downloads: DiscordDownloads,
        bot: UserID
    ) {
        (self.state, self.bridge, self.inbox, self.downloads, self.bot) = (state, bridge, inbox, downloads, bot)
        pairs = BridgedMessages(in: state.id, bridge.runner.database)
        inbox.webhook = state.webhook?.id
        if state.pending != nil { sendsAt += Self.settleTime }
    }

    var client: DiscordClient { downloads.client }
    var database: Database { bridge.runner.database }
    var authors: ImportedAuthors { ImportedAuthors(of: bridge.guild, in: database) }

    /// Ends when it is cancelled. Throws if the token is wrong or another node has taken over, and retries everything else.
    func run() async throws {
        var failures = 0
        for await _ in inbox.wakeups {
            do {
                while try await step() { failures = 0 }
                if state.error != lastRefusal { try await save { $0.error = lastRefusal } }
            } catch {
                try Task.checkCancellation()
                if error as? DiscordError == .wrongToken || error as? StoreError == .fenced { throw error }
                try? await save { $0.error = (error as? APIError)?.message ?? "\(error)" }
                failures += 1
                // Too many refusals ban the address.
                let isRefused = (error as? DiscordError)?.status != nil
                try await Task.sleep(for: .milliseconds(isRefused ? 60_000 : 250 << min(failures, 6)))
            }
        }
    }

    /// One round in each direction. Returns whether there was anything to do.
    private func step() async throws -> Bool {
        try Task.checkCancellation()
        work.merge(inbox.take())
        if work.hasNewPermissions { (remote, work.hasNewPermissions) = (RemotePermissions(), false) }
        let maySend = sendsAt <= .now
        let settlesDoubt = state.pending != nil && maySend
        guard !work.isEmpty || settlesDoubt || maySend && inbox.head > state.localSeq else { return false }
        if settlesDoubt { work.hasNew = true }
        try await receive()
        // Discord has been read to its end, and the message is not there.
        if settlesDoubt, !work.hasNew { state.pending = nil }
        let end = ContinuousClock.now + .seconds(1)
        while state.pending == nil, sendsAt <= .now, .now < end, inbox.head > state.localSeq {
            do { try await sendNext() } catch DiscordError.limited(let wait) { sendsAt = .now + wait }
        }
        return true
    }

    /// The state changes only if it is stored.
    func save(sent: (local: MessageID, remote: MessageID)? = nil, _ change: (inout Bridges.BridgedChannel) -> Void)
        async throws
    {
        var changed = state
        change(&changed)
        try await bridge.store.save(changed, sent: sent)
        state = changed
    }

    /// A message that is gone is no error.
    func perform(_ operation: ChannelOperation, body: JSON = .null) async throws {
        do {
            _ = try await bridge.runner.services.owners.perform(
                ChannelCommand(caller: .nobody, operation: operation, body: body), on: state.id)
        } catch let error as APIError where error == .unknownMessage {}
    }
}
