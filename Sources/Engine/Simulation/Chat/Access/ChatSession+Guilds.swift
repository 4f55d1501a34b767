import FluxCore
import FluxRealtime

/// Guilds that a session's user joins while it lives: what `SessionActor` does after READY.
extension ChatSession {
    /// How long a guild is left alone that could not be had.
    private static let pause = Duration.milliseconds(500)
    /// How often a guild may refuse a session whose user is a member, as they say themselves.
    private static let toleratedRefusals = 8

    /// The user's stream says that they have joined or left a guild.
    func hear(_ control: StreamControl) {
        news.append(control)
        hearNews()
    }

    func hearNews() {
        while life.isSettled, !news.isEmpty { perform(news.removeFirst()) }
    }

    func openGuild(_ id: GuildID) {
        guard let guild = world.guilds.first(where: { $0.id == id }), let subscription = subscriptions[guild.key] else {
            return
        }
        openGuild(guild, subscription)
    }

    func confirmLoss(of id: GuildID) {
        world.after(.zero, on: node) { [self] in
            guard life.phase != .switchingLoops, unconfirmedLosses.contains(id) else { return }
            if subscribe(to: .guild(id)) != nil { openGuild(id) }
        }
    }

    /// The guilds whose member the user is, as they say themselves.
    var guilds: [ChatGuild] { world.guilds.filter { world.moderation.isMember(userID, of: $0) } }

    /// A session that has come from another node has heard there what its user has joined and left since it was frozen. In production
    /// that is in the user's stream, which goes on here from where it stood there.
    func compareGuilds() {
        for guild in world.guilds {
            hear(world.moderation.isMember(userID, of: guild) ? .guildJoined(guild.id) : .guildLeft(guild.id))
        }
    }

    private func openGuild(_ guild: ChatGuild, _ subscription: Subscription, refusals: Int = 0) {
        node.relays.whenReady(guild.key) { [self] isReady in
            guard isReady else { return openLater(guild, subscription, refusals: refusals) }
            ask(guild) { [self] answer in
                guard wants(guild, subscription) else {
                    if case .opened? = answer { loop.stopWatching(guild.key, as: userID) }
                    return
                }
                switch answer {
                case nil: openLater(guild, subscription, refusals: refusals)
                case .refused? where refusals < Self.toleratedRefusals && !unconfirmedLosses.contains(guild.id):
                    openLater(guild, subscription, refusals: refusals + 1)
                case .refused?: leaveGuild(guild.id)
                case .opened(let snapshot)?:
                    countBadges(in: [guild.id: snapshot]) { [self] badges in
                        guard wants(guild, subscription), badges != nil || watchList == nil else {
                            loop.stopWatching(guild.key, as: userID)
                            return openLater(guild, subscription, refusals: refusals)
                        }
                        unconfirmedLosses.remove(guild.id)
                        receive(StreamEvent(kind: .guildCreate, body: Self.body(of: guild, snapshot)))
                        follow(subscription, from: snapshot, badges, .later(shownMarks: nil))
                    }
                }
            }
        }
    }

    /// Whether the session listens to the guild as it did: it may have left and joined again since.
    private func wants(_ guild: ChatGuild, _ subscription: Subscription) -> Bool {
        subscriptions[guild.key] === subscription
    }

    /// Lets a guild's events follow what the client was told of it.
    func follow(
        _ subscription: Subscription, from snapshot: GuildSnapshot, _ badges: OpeningBadges?,
        _ arrival: WatchOpening.Arrival
    ) {
        if let watchList, let badges {
            let id = subscription.key.id
            loop.registry.watching.open(id, WatchOpening(id, snapshot.opening, badges, arrival), for: watchList)
        }
        loop.registry.becomeLive(subscription, at: snapshot.position, visibility: snapshot.visibility)
    }

    /// Asks again for a guild that could not be had, or did not know its member.
    func openLater(_ guild: ChatGuild, _ subscription: Subscription, refusals: Int = 0) {
        world.after(Self.pause, on: node) { [self] in
            if wants(guild, subscription) { openGuild(guild, subscription, refusals: refusals) }
        }
    }

    /// Asks the guild's owner for it; nil if it cannot be had now.
    func ask(_ guild: ChatGuild, _ completion: @escaping (GuildOwner.Opening?) -> Void) {
        node.call(guild.slot, deadline: .seconds(5)) {
            [userID, id = node.id] (owner: ChatNode, respond: @escaping (GuildOwner.Opening?) -> Void) in
            owner.owner(of: guild) { respond($0?.open(userID, on: id)) }
        } _: {
            completion($0)
        }
    }

    /// Builds the part of a GUILD_CREATE that the simulation reads.
    private static func body(of guild: ChatGuild, _ snapshot: GuildSnapshot) -> [UInt8] {
        let channels = guild.channels.filter(snapshot.visibility.contains).map { id -> JSON in
            ["id": JSON(id), "last_message_id": snapshot.newestMessages[id].map { JSON($0) } ?? .null]
        }
        let roles = snapshot.roles.map { JSON($0) }
        return (["id": JSON(guild.id), "channels": .array(channels), "roles": .array(roles)] as JSON).encoded()
    }

    /// Says so if the event is of something that was taken from the session's user and not given back (I7).
    ///
    /// Of an owner that has lost the slot and does not know it yet, whatever it shows commits nowhere. And what was decided before
    /// the change may come after the answer where the change comes behind it for certain: from a relay that had no lease
    /// meanwhile and has asked the owner anew since, and among the events that gathered during a session's opening or move.
    func checkMayBeSeen(_ event: StreamEvent) {
        guard world.access.hasLost(userID), case .viewers(let channel) = event.audience,
            let taken = world.access.taken(channel, from: userID),
            event.position.epoch >= taken.position.epoch
        else { return }
        let isLater = event.position > taken.position
        if !isLater, let guild = world.guilds.first(where: { $0.channels.contains(channel) }) {
            if case .ahead? = subscriptions[guild.key]?.phase, !loop.isDelivering { return }
            if let answered = node.answeredAt[guild.key], answered >= taken.publishedAt { return }
        }
        world.auditor.violate(
            world.now,
            "I7: user \(userID) is told \(event.kind) of channel \(channel), decided \(isLater ? "after" : "before") it was taken"
        )
    }
}
