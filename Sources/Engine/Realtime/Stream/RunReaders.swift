import FluxCore

/// Says who may read a run of a channel's events (I7), and in which version.
struct RunReaders {
    enum Access { case denied, withoutHistory, full }

    private let run: EventRun
    private let audience: Audience
    private lazy var users = audience.users.map(Set.init)
    private lazy var withoutHistory = RunWithoutHistory(run)
    /// Subscriptions with equal access share their visibility, so the last answer usually holds for the next.
    private var last: (visibility: ChannelVisibility?, access: Access)?

    init(_ run: EventRun) {
        self.run = run
        audience = run.events[0].audience
    }

    /// The run as this subscription may read it; nil if it may not.
    mutating func version(for subscription: Subscription) -> EventRun? {
        if audience.users != nil, users?.contains(subscription.subscriber.userID) != true { return nil }
        return version(forAddressed: subscription)
    }

    /// The same by access alone. An audience that names its users is not checked.
    mutating func version(forAddressed subscription: Subscription) -> EventRun? {
        switch access(with: subscription.visibility) {
        case .denied: nil
        case .withoutHistory: withoutHistory.version(for: subscription)
        case .full: run
        }
    }

    mutating func access(with visibility: ChannelVisibility?) -> Access {
        if let last, last.visibility === visibility { return last.access }
        var access = Access.full
        if audience.excludes(visibility) {
            access = .denied
        } else if let channel = audience.channel, visibility?.hidesHistory(of: channel) == true {
            access = .withoutHistory
        }
        last = (visibility, access)
        return access
    }
}
