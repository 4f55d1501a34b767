import FluxCore

/// Says who may read a run of a channel's events (I7), and makes the version without the targets of replies at most once.
struct RunReaders {
    private let run: EventRun
    private let audience: Audience
    private lazy var users = audience.users.map(Set.init)
    private lazy var withoutReplyTargets = EventRun(run.events.map(\.withoutReplyTarget))
    /// Subscriptions with equal access share their visibility, so the last answer usually holds for the next.
    private var last: (visibility: ChannelVisibility?, version: EventRun?)?

    init(_ run: EventRun) {
        self.run = run
        audience = run.events[0].audience
    }

    /// The run as this subscription may read it; nil if it may not.
    mutating func version(for subscription: Subscription) -> EventRun? {
        if audience.users != nil, users?.contains(subscription.subscriber.userID) != true { return nil }
        return version(for: subscription.visibility)
    }

    /// The same by access alone. An audience that names its users is not checked.
    mutating func version(for visibility: ChannelVisibility?) -> EventRun? {
        if let last, last.visibility === visibility { return last.version }
        var version: EventRun? = run
        if let channel = audience.channel, let visibility {
            if audience.users == nil, !visibility.contains(channel) {
                version = nil
            } else if visibility.hidesHistory(of: channel) {
                version = withoutReplyTargets
            }
        }
        last = (visibility, version)
        return version
    }
}
