import FluxCore

/// One loop's subscribers of every stream: an event reaches the loop once and is handed to each subscriber here,
/// without a hop, a task or an allocation per subscriber. Confined to its loop.
///
/// Sessions without READ_MESSAGE_HISTORY are checked one by one, because they must not get older messages' content.
package final class SubscriptionRegistry {
    private var streams: [StreamKey: StreamSubscribers] = [:]
    /// Decides for the subscribers that watch channels.
    package let watching = WatchRouter()
    private var handedOut: UInt64 = 0

    /// How many times an event was handed to a subscriber.
    package var deliveries: UInt64 { handedOut + watching.deliveries }

    package init() {}

    /// Registers a subscriber; its events are buffered until `becomeLive` or `replay`.
    /// - Returns: the subscription, and whether it is the first of the stream on this loop.
    package func register(_ subscriber: any StreamSubscriber, to key: StreamKey) -> (
        subscription: Subscription, isFirst: Bool
    ) {
        let subscription = Subscription(subscriber: subscriber, key: key)
        let isFirst = streams[key] == nil
        let stream = streams[key] ?? StreamSubscribers()
        streams[key] = stream
        stream.waiting.append(subscription)
        stream.byUser[subscriber.userID, default: []].append(subscription)
        if key.kind == .guild, let list = subscriber.watchList { watching.add(subscription, of: list, to: stream) }
        return (subscription, isFirst)
    }

    /// Ends a subscription. - Returns: whether it was the stream's last on this loop.
    package func remove(_ subscription: Subscription) -> Bool {
        guard let stream = streams[subscription.key] else { return false }
        let user = subscription.subscriber.userID
        guard var own = stream.byUser[user], let index = own.firstIndex(where: { $0 === subscription }) else {
            return false
        }
        own.remove(at: index)
        stream.byUser[user] = own.isEmpty ? nil : own
        if subscription.group == nil { stream.waiting.remove(subscription) }
        stream.leaveGroup(subscription)
        if let guild = subscription.watched { watching.remove(guild, from: stream) }
        subscription.phase = .ended
        subscription.buffered = []
        if stream.isEmpty { streams[subscription.key] = nil }
        return stream.isEmpty
    }

    /// The snapshot of a registered subscription is here: passes on what came after it and lets the rest follow.
    /// - Parameters:
    ///   - position: where in the stream the snapshot was taken.
    ///   - visibility: the channels the member may view at that point; nil for a user's stream.
    package func becomeLive(_ subscription: Subscription, at position: StreamPosition, visibility: ChannelVisibility?) {
        guard case .buffering = subscription.phase, let stream = streams[subscription.key] else { return }
        subscription.visibility = visibility
        subscription.snapshotEpoch = position.epoch
        subscription.snapshotPosition = position
        subscription.phase = .ahead(of: position)
        if stream.lastOwnerChange?.breaks(position) == true {
            return subscription.subscriber.subscriptionBroken(subscription.key)
        }
        if let guild = subscription.watched { watching.takeEarlyAcks(of: guild) }
        for event in exchange(&subscription.buffered, with: []) { offer(event, to: subscription, in: stream) }
        settle(subscription, in: stream)
    }

    /// As `becomeLive` for a session that moved to this loop: `events` are those after its position that the relay held.
    package func replay(
        _ events: [StreamEvent], to subscription: Subscription, from position: StreamPosition,
        visibility: ChannelVisibility?
    ) {
        guard case .buffering = subscription.phase, let stream = streams[subscription.key] else { return }
        subscription.visibility = visibility
        subscription.snapshotEpoch = position.epoch
        subscription.snapshotPosition = position
        subscription.continuesFrom = nil
        subscription.phase = .ahead(of: position)
        if let guild = subscription.watched { watching.takeEarlyAcks(of: guild) }
        for event in events { offer(event, to: subscription, in: stream) }
        if let last = events.last, case .ahead = subscription.phase { subscription.phase = .ahead(of: last.position) }
        for event in exchange(&subscription.buffered, with: []) { offer(event, to: subscription, in: stream) }
        settle(subscription, in: stream)
    }

    /// The subscriber's answer to `hearsCrowd` has changed.
    func regroup(_ subscription: Subscription) { streams[subscription.key]?.regroup(subscription) }

    /// Where a subscription stands: every event up to here has been passed on or was part of the snapshot. Nil while the
    /// snapshot is awaited.
    package func position(of subscription: Subscription) -> StreamPosition? {
        switch subscription.phase {
        case .buffering: subscription.continuesFrom
        case .ended: nil
        case .ahead(let position): position
        case .live: streams[subscription.key]?.position
        }
    }

    /// A new owner of the stream goes on. Subscribers that are ahead of the relay cannot.
    package func succeed(_ key: StreamKey, _ succession: Relay.Succession) {
        guard let stream = streams[key] else { return }
        let change = OwnerChange(from: succession.from, start: succession.start)
        stream.lastOwnerChange = change
        for subscription in stream.waiting {
            guard case .ahead(let position) = subscription.phase, change.breaks(position) else { continue }
            subscription.subscriber.subscriptionBroken(key)
        }
        for event in succession.corrections { deliver(event, of: key) }
        stream.position = max(stream.position, succession.start)
        settleWaiting(in: stream)
    }

    /// Hands out the events of one turn. Neighbours for the same subscribers go as one run, so that each subscriber is visited once.
    package func deliver(_ entries: [RelayHub.Entry]) {
        var rest = entries[...]
        while let (key, event) = rest.popFirst() {
            guard let stream = streams[key], event.control == nil else {
                deliver(event, of: key)
                continue
            }
            var (events, cost) = ([event], event.cost)
            let topic = stream.watchIndex == nil ? .other : event.topic
            stream.position = event.position
            while cost < EventRun.costLimit, let next = rest.first, next.key == key, next.event.control == nil,
                next.event.audience == event.audience, next.event.isOfCrowd == event.isOfCrowd,
                next.event.excluded == event.excluded, next.event.isForSummaryTakers == event.isForSummaryTakers,
                stream.watchIndex == nil || next.event.topic == topic
            {
                events.append(next.event)
                cost += next.event.cost
                stream.position = next.event.position
                rest.removeFirst()
            }
            for subscription in stream.waiting {
                for event in events { offer(event, to: subscription, in: stream) }
            }
            handOut(EventRun(events), about: topic, in: stream, of: key)
            settleWaiting(in: stream)
        }
    }

    /// Hands one event to every subscriber of its stream on this loop that it is for.
    package func deliver(_ event: StreamEvent, of key: StreamKey) {
        guard let stream = streams[key] else { return }
        stream.position = event.position
        for subscription in stream.waiting { offer(event, to: subscription, in: stream) }
        defer { settleWaiting(in: stream) }
        if let control = event.control {
            perform(control, with: event, in: stream)
            return
        }
        handOut(EventRun([event]), about: stream.watchIndex == nil ? .other : event.topic, in: stream, of: key)
    }

    private func handOut(
        _ run: EventRun, about topic: StreamEvent.Topic, in stream: StreamSubscribers, of key: StreamKey
    ) {
        var readers = RunReaders(run)
        switch run.events[0].audience {
        case .everyone, .viewers, .onlyViewers:
            let isOfCrowd = run.events[0].isOfCrowd
            let excluded = Set(run.events[0].excluded.filter { stream.byUser[$0] != nil })
            let isForSummaryTakers = run.events[0].isForSummaryTakers
            if run.events[0].isSummarized { handOutToSubjects(run, about: topic, in: stream) }
            for group in stream.groups where group.filter.admits(topic, isOfCrowd: isOfCrowd) {
                if let isForSummaryTakers, isForSummaryTakers != group.filter.takesSummaries { continue }
                switch readers.access(with: group.visibility) {
                case .denied: break
                case .full where excluded.isEmpty: handOut(run, to: group)
                case .full:
                    for member in group.members where !excluded.contains(member.subscriber.userID) {
                        handedOut += UInt64(run.events.count)
                        member.subscriber.receive(run)
                    }
                case .withoutHistory:
                    handedOut += UInt64(group.members.count * run.events.count)
                    for member in group.members {
                        if let version = readers.version(forAddressed: member) { member.subscriber.receive(version) }
                    }
                }
            }
        case .users(let users), .threadReaders(let users, _):
            let goesSingly = run.events.contains { $0.kind.mayNameSession || $0.kind.isOfBadge }
            let isWatched = stream.watchIndex != nil && users.contains { stream.byUser[$0] != nil }
            let changes = isWatched ? run.events.compactMap(ThreadViewChange.init) : []
            for user in users {
                for subscription in stream.byUser[user] ?? [] {
                    guard subscription.group?.filter.admits(topic, isOfCrowd: false) == true,
                        let version = readers.version(forAddressed: subscription)
                    else { continue }
                    if let guild = subscription.watched {
                        for change in changes { watching.follow(change, for: guild) }
                    }
                    handedOut += UInt64(run.events.count)
                    if goesSingly {
                        for event in version.events { subscription.subscriber.receive(event) }
                    } else {
                        subscription.subscriber.receive(version)
                    }
                }
            }
        case .nobody:
            break
        }
        passToWatching(run, about: topic, in: stream, of: key)
    }

    /// Gives the sessions that take summaries the events about themselves. `passToWatching` serves those that hear of no members.
    private func handOutToSubjects(_ run: EventRun, about topic: StreamEvent.Topic, in stream: StreamSubscribers) {
        for event in run.events {
            for subscription in event.subject.flatMap({ stream.byUser[$0] }) ?? [] {
                guard let filter = subscription.group?.filter, filter.takesSummaries,
                    filter.admits(topic, isOfCrowd: false)
                else { continue }
                handedOut += 1
                subscription.subscriber.receive(event)
            }
        }
    }

    /// Gives the sessions that watch channels what they do not get as a group, and follows what they did get.
    private func passToWatching(
        _ run: EventRun, about topic: StreamEvent.Topic, in stream: StreamSubscribers, of key: StreamKey
    ) {
        switch topic {
        case .channel(let channel):
            if let index = stream.watchIndex { watching.deliver(run, in: channel, of: key.id, index) }
        case .member:
            for event in run.events {
                for guild in event.subject.flatMap({ stream.watchIndex?.sessions(of: [$0]) }) ?? [] {
                    watching.follow(event, for: guild)
                    guard let subscription = guild.subscription, subscription.group?.filter.hearsMembers == false
                    else { continue }
                    handedOut += 1
                    subscription.subscriber.receive(event)
                }
            }
        case .other where key.kind == .user:
            for subscription in stream.byUser[key.id] ?? [] where subscription.group != nil {
                for event in run.events { watching.follow(event, for: subscription.subscriber) }
            }
        case .other:
            guard let index = stream.watchIndex else { break }
            for event in run.events {
                watching.followMove(event, index)
                watching.checkTails(after: event, index)
            }
        }
    }

    /// Whose sessions on this loop listen to the stream, each session once.
    package func users(of key: StreamKey) -> [UserID] {
        (streams[key]?.byUser ?? [:]).flatMap { user, own in Array(repeating: user, count: own.count) }
    }

    /// Who on this loop listens to the stream.
    package func subscribers(of key: StreamKey) -> [any StreamSubscriber] {
        streams[key]?.byUser.values.joined().map(\.subscriber) ?? []
    }

    /// Events of the stream were lost on their way to this node: no session on it may go on as if nothing had been (I6).
    package func breakStream(_ key: StreamKey) {
        guard let stream = streams[key] else { return }
        for subscription in stream.byUser.values.joined() { subscription.subscriber.subscriptionBroken(key) }
    }

    private func handOut(_ run: EventRun, to group: SubscriberGroup) {
        handedOut += UInt64(group.members.count * run.events.count)
        for subscriber in group.subscribers { subscriber.receive(run) }
    }

    /// An event for a subscription that is not live.
    private func offer(_ event: StreamEvent, to subscription: Subscription, in stream: StreamSubscribers) {
        switch subscription.phase {
        case .buffering where subscription.isPaused:
            break
        case .buffering
        where event.kind == .presenceUpdate && subscription.watched != nil
            && !subscription.subscriber.hearsCrowd(of: subscription.key):
            // It would never get them, and a large guild's would soon fill the buffer.
            break
        case .buffering:
            guard subscription.buffered.count < Subscription.maximumBuffered else {
                subscription.buffered = []
                subscription.subscriber.subscriptionBroken(subscription.key)
                return
            }
            subscription.buffered.append(event)
        case .ahead(let position):
            guard event.position > position else { return }
            subscription.phase = .ahead(of: event.position)
            pass(event, to: subscription, in: stream)
        case .live, .ended:
            break
        }
    }

    /// Makes a subscription live once the loop has reached its position.
    private func settle(_ subscription: Subscription, in stream: StreamSubscribers) {
        guard case .ahead(let position) = subscription.phase, stream.position >= position else { return }
        subscription.phase = .live
        stream.waiting.remove(subscription)
        stream.joinGroup(subscription)
        if let guild = subscription.watched { guild.index.add(guild) }
    }

    private func settleWaiting(in stream: StreamSubscribers) {
        for subscription in stream.waiting { settle(subscription, in: stream) }
    }

    /// One event to one subscription that stands outside the groups.
    private func pass(_ event: StreamEvent, to subscription: Subscription, in stream: StreamSubscribers) {
        let subscriber = subscription.subscriber
        switch event.control {
        case .access(let changes)?:
            for change in changes where change.userID == subscriber.userID {
                apply(change, to: subscription, in: stream)
            }
        case .memberRemoved(let user)?:
            if user == subscriber.userID { end(subscription, with: event) } else { passPlain(event, to: subscription) }
        case .forgotten(let users)?:
            if users.contains(subscriber.userID) { subscriber.subscriptionBroken(subscription.key) }
        case .streamEnded?:
            end(subscription, with: event)
        case let control?:
            subscriber.perform(control)
        case nil:
            passPlain(event, to: subscription)
        }
    }

    private func passPlain(_ event: StreamEvent, to subscription: Subscription) {
        let subscriber = subscription.subscriber
        let isFor =
            switch event.audience {
            case .everyone:
                !event.isOfCrowd || subscriber.hearsCrowd(of: subscription.key)
                    || subscription.watched != nil && event.topic == .member
            case .viewers, .onlyViewers: !event.audience.excludes(subscription.visibility)
            case .users(let users), .threadReaders(let users, _): users.contains(subscriber.userID)
            case .nobody: false
            }
        defer {
            if subscription.key.kind == .user { watching.follow(event, for: subscriber) }
        }
        guard isFor, event.excluded.isEmpty || !event.excluded.contains(subscriber.userID) else { return }
        if let isForSummaryTakers = event.isForSummaryTakers, event.subject != subscriber.userID,
            isForSummaryTakers != subscriber.takesSummaries(of: subscription.key)
        {
            return
        }
        var passed: StreamEvent? = event
        if let guild = subscription.watched { passed = watching.filter(event, for: guild) }
        guard let event = passed else { return }
        handedOut += 1
        if let channel = event.audience.channel, subscription.visibility?.hidesHistory(of: channel) == true {
            var run = RunWithoutHistory(EventRun([event]))
            subscriber.receive(run.version(for: subscription).events[0])
        } else {
            subscriber.receive(event)
        }
    }

    private func perform(_ control: StreamControl, with event: StreamEvent, in stream: StreamSubscribers) {
        switch control {
        case .access(let changes):
            for change in changes {
                for subscription in stream.byUser[change.userID] ?? [] where subscription.group != nil {
                    stream.leaveGroup(subscription)
                    apply(change, to: subscription, in: stream)
                    if case .live = subscription.phase { stream.joinGroup(subscription) }
                }
            }
        case .memberRemoved(let user):
            for subscription in stream.byUser[user] ?? [] where subscription.group != nil {
                end(subscription, with: event)
            }
        case .forgotten(let users):
            for subscription in users.flatMap({ stream.byUser[$0] ?? [] }) where subscription.group != nil {
                subscription.subscriber.subscriptionBroken(subscription.key)
            }
        case .streamEnded:
            for subscription in stream.byUser.values.joined() where subscription.group != nil {
                end(subscription, with: event)
            }
        case .guildJoined, .guildLeft, .loginEnded, .credentialsRevoked, .broken:
            for subscription in stream.byUser.values.joined() where subscription.group != nil {
                subscription.subscriber.perform(control)
            }
        }
    }

    private func apply(_ change: AccessChange, to subscription: Subscription, in stream: StreamSubscribers) {
        let former = exchange(&subscription.visibility, with: change.visibility)
        if let guild = subscription.watched { watching.accessChanged(of: guild, from: former, change) }
        for event in change.hidden { subscription.subscriber.receive(event) }
        for event in change.revealed { subscription.subscriber.receive(event) }
    }

    private func end(_ subscription: Subscription, with event: StreamEvent) {
        handedOut += 1
        subscription.subscriber.receive(event)
        var isRemoval = false
        if case .memberRemoved? = event.control { isRemoval = true }
        subscription.subscriber.subscriptionEnded(
            subscription.key, isUnconfirmed: isRemoval && event.position.epoch > subscription.snapshotEpoch)
    }
}
