import FluxCore
import FluxStore
import NIOConcurrencyHelpers

/// What one channel's bridge has to look at. Events only say where to look: messages are read from Discord and from Postgres, in order.
final class BridgeInbox: Sendable {
    struct Work {
        /// Discord may have messages after the cursor.
        var hasNew = false
        /// Messages that were announced. One may become visible after a later one, which the cursor has passed.
        var created: Set<MessageID> = []
        /// Messages that were edited or deleted there.
        var changed: Set<MessageID> = []
        /// Events may have been missed, so the recent messages are compared.
        var hasGap = false

        mutating func merge(_ other: Work) {
            (hasNew, hasGap) = (hasNew || other.hasNew, hasGap || other.hasGap)
            changed.formUnion(other.changed)
            created.formUnion(other.created)
            if changed.count + created.count > BridgeInbox.changeLimit { (changed, created, hasGap) = ([], [], true) }
        }

        var isEmpty: Bool { !hasNew && !hasGap && changed.isEmpty && created.isEmpty }
    }

    /// What the two directions report.
    struct Status {
        var errors: [ChannelBridge.Direction: String] = [:]
        var waitingSince: [ChannelBridge.Direction: Timestamp] = [:]
        var skipped: Bridges.Skip?

        /// A wait of under a second is none, so a channel that keeps up causes no write.
        func stored(at now: Timestamp) -> Bridges.Status {
            Bridges.Status(
                error: errors[.outgoing] ?? errors[.incoming],
                waitingSince: waitingSince.values.filter { $0.adding(seconds: 1) < now }.min(), skipped: skipped)
        }
    }

    private struct State {
        var work = Work(hasNew: true)
        var head = SequenceNumber(0)
        var webhook: WebhookID?
        var permissionChanges = 0
        var status = Status()
    }

    /// Beyond it, the changes count as a gap.
    static let changeLimit = 10_000

    private let incoming = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private let outgoing = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private let state: NIOLockedValueBox<State>

    init(_ channel: Bridges.BridgedChannel) {
        var status = Status(skipped: channel.status.skipped)
        for direction in ChannelBridge.Direction.allCases {
            status.waitingSince[direction] = channel.status.waitingSince
        }
        state = NIOLockedValueBox(State(webhook: channel.webhook?.id, status: status))
    }

    /// For one reader in each direction.
    func wakeups(_ direction: ChannelBridge.Direction) -> AsyncStream<Void> {
        direction == .incoming ? incoming.stream : outgoing.stream
    }

    /// Where the channel's log stands here.
    var head: SequenceNumber { state.withLockedValue { $0.head } }

    /// The bridge's own. It is set before its first message is sent, and the messages of a former one all have their pair.
    var webhook: WebhookID? {
        get { state.withLockedValue { $0.webhook } }
        set { state.withLockedValue { $0.webhook = newValue } }
    }

    func isOwn(_ message: JSON) -> Bool { webhook.map { message["webhook_id"]?.snowflakeValue == $0 } ?? false }

    /// Grows whenever the channel or a role may have changed on Discord.
    var permissionChanges: Int { state.withLockedValue { $0.permissionChanges } }

    func notePermissionChange() { state.withLockedValue { $0.permissionChanges += 1 } }

    var status: Status { state.withLockedValue { $0.status } }

    func changeStatus(_ change: (inout Status) -> Void) { state.withLockedValue { change(&$0.status) } }

    func add(_ work: Work) {
        state.withLockedValue { $0.work.merge(work) }
        incoming.continuation.yield()
    }

    /// It also serves as the clock for retries.
    func tick(head: SequenceNumber?) {
        state.withLockedValue { $0.head = head ?? $0.head }
        incoming.continuation.yield()
        outgoing.continuation.yield()
    }

    func take() -> Work {
        state.withLockedValue { state in
            defer { state.work = Work() }
            return state.work
        }
    }
}
