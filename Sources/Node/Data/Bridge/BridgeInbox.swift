import FluxCore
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
        /// The channel or a role may have changed there.
        var hasNewPermissions = false

        mutating func merge(_ other: Work) {
            (hasNew, hasGap) = (hasNew || other.hasNew, hasGap || other.hasGap)
            hasNewPermissions = hasNewPermissions || other.hasNewPermissions
            changed.formUnion(other.changed)
            created.formUnion(other.created)
            if changed.count + created.count > BridgeInbox.changeLimit { (changed, created, hasGap) = ([], [], true) }
        }

        var isEmpty: Bool { !hasNew && !hasGap && changed.isEmpty && created.isEmpty }
    }

    /// Beyond it, the changes count as a gap.
    static let changeLimit = 10_000

    let wakeups: AsyncStream<Void>
    private let waker: AsyncStream<Void>.Continuation
    private let state = NIOLockedValueBox((work: Work(hasNew: true), head: SequenceNumber(0), webhook: WebhookID?.none))

    init() { (wakeups, waker) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1)) }

    /// Where the channel's log stands here.
    var head: SequenceNumber { state.withLockedValue { $0.head } }

    /// The bridge's own, whose events need no look.
    var webhook: WebhookID? {
        get { state.withLockedValue { $0.webhook } }
        set { state.withLockedValue { $0.webhook = newValue } }
    }

    func add(_ work: Work) {
        state.withLockedValue { $0.work.merge(work) }
        waker.yield()
    }

    /// It also serves as the clock for retries.
    func tick(head: SequenceNumber?) {
        state.withLockedValue { $0.head = head ?? $0.head }
        waker.yield()
    }

    func take() -> Work {
        state.withLockedValue { state in
            defer { state.work = Work() }
            return state.work
        }
    }
}
