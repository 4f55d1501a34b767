import FluxCore
import FluxStore

/// Who sponsors a guild's webhooks, bots and template, so that any plan can suspend them without a query. An invite has its own suspension.
struct Sponsors {
    /// By sponsor. No list is empty.
    private(set) var items: [UserID: [Sponsored]] = [:]
    /// The accounts whose lock this owner has seen. Their logins last a few seconds more on other nodes.
    var locked: Set<UserID> = []

    static let hooks = GuildSubject(
        kind: .sponsors,
        load: { loaded, state in state.sponsors.items = Dictionary(grouping: loaded.sponsored, by: \.sponsorID) })

    var all: some Sequence<Sponsored> { items.values.joined() }

    subscript(id: Sponsored.ID) -> Sponsored? {
        get { all.first { $0.id == id } }
        set {
            if let sponsorID = self[id]?.sponsorID {
                let others = items[sponsorID, default: []].filter { $0.id != id }
                items[sponsorID] = others.isEmpty ? nil : others
            }
            if let newValue { items[newValue.sponsorID, default: []].append(newValue) }
        }
    }

    /// Nil unless the bot is suspended.
    func suspendedBot(_ id: UserID) -> Sponsored? { self[.bot(id)].flatMap { $0.former == nil ? nil : $0 } }
}

extension GuildState {
    /// The invites that are not spent.
    func sponsoredInvites(at now: Timestamp) -> [Sponsored] {
        invites.all.values.compactMap { invite in
            guard let inviterID = invite.inviterID, !invite.isSpent(at: now) else { return nil }
            return Sponsored(
                .invite(invite.code), sponsorID: inviterID, channelID: invite.channelID, suspension: invite.suspension)
        }
    }

    /// The changes that suspend an item, resume it, or give its suspension other causes. A bot leaves or returns by them.
    /// - Parameter cutoff: the purge cutoff.
    func changes(giving item: Sponsored, _ suspension: Suspension, at now: Timestamp, cutoff: Timestamp)
        -> [GuildChange]
    {
        var new = item
        new.suspension = suspension
        func update() -> [GuildChange] { [.subject(SponsorChange.updated(new, from: item))] }
        guard let id = item.botID, suspension.holds != item.suspension.holds else { return update() }
        if let former = item.former {
            new.former = nil
            var member = newMember(former.user, roles: former.roles.filter { roles[$0] != nil }, now, cutoff)
            (member.nick, member.joinedAt) = (former.nick, former.joinedAt)
            return arrival(of: former.user, as: member) + update()
                + [.subject(IntegrationChange.botAdded(BotIntegration(bot: former.user)))]
        }
        guard let entry = members[id] else { return [] }
        new.former = Sponsored.FormerMember(
            user: entry.user, roles: entry.member.roles, nick: entry.member.nick, joinedAt: entry.member.joinedAt)
        return update() + withdrawal(ofBot: entry, at: now)
    }

    /// The changes that follow the account of a suspended bot, which returns with the one that is kept here.
    func changes(withSuspendedBot user: User) -> [GuildChange] {
        guard let item = sponsors.suspendedBot(user.id), item.former?.user != user else { return [] }
        var new = item
        new.former?.user = user
        return [
            .subject(SponsorChange.updated(new, from: item)), .subject(SponsorChange.announced(isSuspension: false)),
        ]
    }

    /// The changes that remove a suspended bot for good.
    func removal(ofSuspended item: Sponsored) -> [GuildChange] {
        guard case .bot(let id) = item.id else { return [] }
        return departure(of: [id], keepingRestrictionsFrom: nil) + [
            .subject(SponsorChange.dropped(item)), .subject(SponsorChange.announced(isSuspension: false)),
        ]
    }

    var suspensionsEvent: GuildEvent {
        GuildEvent(
            .guildSuspensionsUpdate, body: (["guild_id": JSON(id)] as JSON).encoded(), audience: .users([guild.ownerID])
        )
    }
}
