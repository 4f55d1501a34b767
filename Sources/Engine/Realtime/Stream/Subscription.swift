import FluxCore

/// A receiver of stream events on one loop: a session.
package protocol StreamSubscriber: AnyObject {
    var userID: UserID { get }
    /// An event for this subscriber, in stream order.
    func receive(_ event: StreamEvent)
    /// The same for several events.
    func receive(_ run: EventRun)
    /// Whether the subscriber wants this stream's presences and joins. After a change, call `SubscriptionRegistry.regroup`.
    func hearsCrowd(of key: StreamKey) -> Bool
    /// Whether it gets GUILD_MEMBERS_REFRESH in place of the events of a change to many members (protocol 10.6).
    func takesSummaries(of key: StreamKey) -> Bool
    /// Nil for a subscriber that gets the events of all its channels (protocol 10.7).
    var watchList: WatchList? { get }
    /// A subscriber without that list has just got a manual ack in a guild.
    func checkMark(after ack: ReadAck)
    /// The subscription is over: the member was removed or the stream ended.
    /// - Parameter isUnconfirmed: a later owner says that the member was removed than the one that gave the snapshot. That one may have lost
    ///   the stream and not known it: what the subscriber knows from elsewhere may be newer than the removal.
    func subscriptionEnded(_ key: StreamKey, isUnconfirmed: Bool)
    /// A control that the session itself acts on.
    func perform(_ control: StreamControl)
    /// Events were lost, or more than the bound gathered before the snapshot came: the session cannot go on (I6).
    func subscriptionBroken(_ key: StreamKey)
}

extension StreamSubscriber {
    package var watchList: WatchList? { nil }
    package func checkMark(after ack: ReadAck) {}
    package func hearsCrowd(of key: StreamKey) -> Bool { true }
    package func takesSummaries(of key: StreamKey) -> Bool { false }
    package func receive(_ run: EventRun) { for event in run.events { receive(event) } }
}

/// One subscriber's place in one stream on one loop. Follows "register first, buffer, take the snapshot with its position,
/// drop what is at or before it".
package final class Subscription {
    package enum Phase {
        /// Registered; events gather until the snapshot, or the replay of a session that moved, is here.
        case buffering
        /// The snapshot is newer than what has reached this loop: events up to the position are part of it already.
        case ahead(of: StreamPosition)
        /// Every event that reaches the loop is passed on.
        case live
        /// Removed: nothing is passed on any more, whatever was gathered before.
        case ended
    }

    /// How many events may gather before the snapshot is here.
    package static let maximumBuffered = 8192

    /// Held strongly, for speed; the cycle ends when the subscription is removed from the registry.
    package let subscriber: any StreamSubscriber
    package let key: StreamKey
    package var phase: Phase = .buffering
    /// What has gathered while it buffers. In the phase's payload, each append would copy it.
    var buffered: [StreamEvent] = []
    /// Set while the snapshot has yet to be asked for. It will cover all events until then, so none is buffered.
    var isPaused = false {
        didSet { if isPaused { buffered = [] } }
    }
    package var visibility: ChannelVisibility?
    /// The epoch of the owner that gave the snapshot; of a session that moved, of the place from which it goes on.
    package var snapshotEpoch: Epoch = 0
    /// That place itself.
    var snapshotPosition = StreamPosition.none
    /// Where the subscription goes on, while it waits for what the relay holds: its session has moved to this loop.
    @Boxed package var continuesFrom: StreamPosition?
    /// The group that holds this subscription while it is live, and where in it.
    package var group: SubscriberGroup?
    package var indexInGroup = 0
    /// Set for a guild's stream if the subscriber has a `watchList`.
    var watched: WatchedGuild?
    /// Empty unless it lacks READ_MESSAGE_HISTORY somewhere.
    var seenMessages = SeenMessages()

    package init(subscriber: any StreamSubscriber, key: StreamKey) {
        self.subscriber = subscriber
        self.key = key
    }
}

/// The live subscribers of a stream on one loop that get the same events.
package final class SubscriberGroup {
    /// Which of the events that they may see they want.
    struct Filter: Equatable {
        /// Presences and joins.
        let hearsCrowd: Bool
        /// The changes and departures of other members. If they watch channels, the joins too.
        let hearsMembers: Bool
        /// Whether they get what happens inside a channel from the `WatchRouter`, and not as a group.
        let isWatching: Bool
        let takesSummaries: Bool

        init(_ subscription: Subscription) {
            hearsCrowd = subscription.subscriber.hearsCrowd(of: subscription.key)
            hearsMembers = hearsCrowd || subscription.watched?.hearsMembers ?? true
            isWatching = subscription.watched != nil
            takesSummaries = subscription.subscriber.takesSummaries(of: subscription.key)
        }

        func admits(_ topic: StreamEvent.Topic, isOfCrowd: Bool) -> Bool {
            switch topic {
            case .channel where isWatching: false
            case .member where isWatching: hearsMembers
            default: hearsCrowd || !isOfCrowd
            }
        }
    }

    package let visibility: ChannelVisibility?
    let filter: Filter
    package private(set) var members: ContiguousArray<Subscription> = []
    /// Each member's subscriber, in the same order. Reaching it through its subscription would miss the cache at every delivery.
    private(set) var subscribers: ContiguousArray<any StreamSubscriber> = []

    init(visibility: ChannelVisibility?, filter: Filter) {
        self.visibility = visibility
        self.filter = filter
    }

    package func add(_ subscription: Subscription) {
        subscription.group = self
        subscription.indexInGroup = members.count
        members.append(subscription)
        subscribers.append(subscription.subscriber)
    }

    /// Removes in constant time; the order among subscribers means nothing.
    package func remove(_ subscription: Subscription) {
        precondition(subscription.group === self, "a subscription is removed from a group that does not hold it")
        let index = subscription.indexInGroup
        let last = members.removeLast()
        subscribers.removeLast()
        if last !== subscription {
            members[index] = last
            subscribers[index] = last.subscriber
            last.indexInGroup = index
        }
        subscription.group = nil
    }
}
