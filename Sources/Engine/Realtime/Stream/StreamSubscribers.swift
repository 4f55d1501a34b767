import FluxCore

/// One loop's subscribers of one stream.
final class StreamSubscribers {
    /// The last event that reached this loop.
    var position = StreamPosition.none
    var lastOwnerChange: OwnerChange?
    private(set) var groups: [SubscriberGroup] = []
    /// Those that are not live yet.
    var waiting = ObjectList<Subscription>()
    var byUser: [UserID: [Subscription]] = [:]
    /// Nil unless a session here watches channels of this guild's stream.
    var watchIndex: WatchIndex?

    var isEmpty: Bool { byUser.isEmpty }

    func joinGroup(_ subscription: Subscription) {
        let (visibility, filter) = (subscription.visibility, SubscriberGroup.Filter(subscription))
        let known = groups.first { $0.filter == filter && $0.visibility == visibility }
        let group = known ?? SubscriberGroup(visibility: visibility, filter: filter)
        if known == nil { groups.append(group) }
        // One object for all who see the same, wherever each has it from.
        subscription.visibility = group.visibility
        group.add(subscription)
    }

    func leaveGroup(_ subscription: Subscription) {
        guard let group = subscription.group else { return }
        group.remove(subscription)
        if group.members.isEmpty { groups.removeAll { $0 === group } }
    }

    /// What a live subscription wants may have changed.
    func regroup(_ subscription: Subscription) {
        guard subscription.group != nil else { return }
        leaveGroup(subscription)
        joinGroup(subscription)
    }
}
