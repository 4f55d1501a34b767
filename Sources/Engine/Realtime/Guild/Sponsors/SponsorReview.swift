import FluxCore
import FluxStore

/// The rule that what an account sponsors ends with its right to it (docs/api/suspensions.md).
///
/// It compares the sponsors' rights before and after a plan, so no operation has to know of it. Only a loss suspends: what
/// the owner has adopted, or what had no right before the upgrade, goes on working until its sponsor loses something.
///
/// `suspended_bots` keeps what a suspended bot gets back. Triggers queue locked and deleted accounts in
/// `sponsor_reviews`, because these also concern guilds that the person has left, and a restore locks accounts while no
/// node runs.
struct SponsorReview {
    /// A change of roles or channels is checked for so many possible readers of secrets.
    private static let readerLimit = 1_000
    /// Further removals of one sponsor are not noted.
    private static let removalLimit = 16

    private var before: SponsorRights
    private let now, cutoff: Timestamp
    /// The plan's changes that bear on rights or on items.
    private var relevant: [GuildChange] = []
    private var concerned: Set<UserID> = []
    private var leavers: Set<UserID> = []
    /// The audit entry of each kick, ban and prune.
    private var removals: [UserID: Snowflake] = [:]
    private var undone: Set<Snowflake> = []
    private var account: Sponsorships.Review?
    /// The timeouts that keep something suspended, by sponsor.
    private var timeoutEnds: [UserID: Timestamp] = [:]

    /// The changes to commit after a finished plan's own.
    static func changes(after planned: [GuildChange], _ state: GuildState, at now: Timestamp, cutoff: Timestamp)
        -> [GuildChange]
    {
        var review = SponsorReview(before: SponsorRights(state), now: now, cutoff: cutoff)
        review.read(planned, state)
        return review.concerned.isEmpty ? [] : review.decide(state)
    }

    private init(before: SponsorRights, now: Timestamp, cutoff: Timestamp) {
        (self.before, self.now, self.cutoff) = (before, now, cutoff)
    }

    // MARK: What a plan does

    private mutating func read(_ planned: [GuildChange], _ state: GuildState) {
        var isEverybody = false
        for change in planned {
            switch change {
            case .guildDeleted:
                concerned = []
                return
            case .guildUpdated(let guild): isEverybody = isEverybody || guild.ownerID != state.guild.ownerID
            case .channelUpdated(let channel):
                guard channel.overwrites != state.channels[channel.id]?.overwrites else { continue }
                isEverybody = true
            case .roleUpdated(let role):
                isEverybody = isEverybody || role.permissions != state.roles[role.id]?.permissions
            case .roleDeleted, .subject(is RestoredRole), .subject(is RestoredChannel), .subject(is LiftedCeiling):
                isEverybody = true
            case .memberAdded(_, let user):
                if user.isBot || state.sponsors.items[user.id] != nil { concerned.insert(user.id) }
            case .memberUpdated(let member): if matters(member.userID, state) { concerned.insert(member.userID) }
            case .memberRemoved(let id):
                leavers.insert(id)
                if state.botIDs.contains(id) || matters(id, state) { concerned.insert(id) }
            case .subject(IntegrationChange.webhookChanged(let new, let old)):
                if old != nil, new.channelID != old?.channelID { concerned.insert(new.creator.id) }
            case .subject(SponsorChange.accountReviewed(let review)):
                account = review
                concerned.insert(review.userID)
                if review.checksBan, state.bans[review.userID] != nil { removals[review.userID] = Snowflake(0) }
            case .roleCreated, .channelDeleted, .subject(ReturnChange.given), .subject(is IntegrationChange),
                .subject(is SponsorChange):
                break
            default:
                readRemoval(change)
                continue
            }
            relevant.append(change)
        }
        if isEverybody { concerned.formUnion(state.sponsors.items.keys + possibleReaders(state)) }
        guard !removals.isEmpty || !undone.isEmpty else { return }
        for item in Array(state.sponsors.all) + state.sponsoredInvites(at: now)
        where removals[item.sponsorID] != nil || item.suspension.removals.contains(where: undone.contains) {
            concerned.insert(item.sponsorID)
        }
    }

    /// An audit entry follows the changes that it records. An import's ban has none.
    private mutating func readRemoval(_ change: GuildChange) {
        switch change {
        case .subject(BanChange.added(let ban, _, _)): removals[ban.userID] = Snowflake(0)
        case .subject(RemovalChange.undone(let entry)): undone.insert(entry)
        case .audited(let entry) where entry.action == .prune: for id in leavers { removals[id] = entry.id }
        case .audited(let entry) where entry.action == .kick || entry.action == .ban:
            if let id = entry.targetID, entry.details["repeated"] != true { removals[id] = entry.id }
        default: break
        }
    }

    private mutating func matters(_ userID: UserID, _ state: GuildState) -> Bool {
        state.sponsors.items[userID] != nil || before.of(userID).readsSecrets
    }

    private func possibleReaders(_ state: GuildState) -> [UserID] {
        let granting: Permissions = [.administrator, .manageGuild, .manageWebhooks]
        let roles = state.roles.values.filter { !$0.permissions.isDisjoint(with: granting) }.map(\.id)
        let overwrites = state.webhookChannels.flatMap(\.overwrites).filter { $0.allow.contains(.manageWebhooks) }
        return [state.guild.ownerID] + state.targets(roles + overwrites.map(\.id)).prefix(Self.readerLimit)
    }

    // MARK: What follows

    /// Bots come first, because they sponsor things too.
    private mutating func decide(_ state: GuildState) -> [GuildChange] {
        let ownBots = concerned.flatMap { state.sponsors.items[$0] ?? [] }.compactMap(\.botID)
        var result = state.reduced(to: concerned.union(ownBots))
        _ = result.apply(relevant, at: now) { _ in false }
        let bots = items(in: result).filter { item in
            // A guild is never without its owner, and a banned bot does not return.
            item.botID.map { $0 != result.guild.ownerID && result.bans[$0] == nil } ?? false
        }
        var changes = review(bots, result)
        _ = result.apply(changes, at: now) { _ in false }
        let moved = GuildPlan(changes: changes, reply: .nothing)
        leavers.formUnion(moved.removedMembers)
        concerned.formUnion(moved.removedMembers + moved.addedMembers)

        let invites = state.sponsoredInvites(at: now).filter { concerned.contains($0.sponsorID) }
        changes += review(items(in: result).filter { $0.botID == nil } + invites, result)
        let isSuspension = changes.contains { change in
            guard case .subject(SponsorChange.updated(let new, let old)) = change else { return false }
            return new.suspension.holds && !old.suspension.holds
                || new.suspension.isLasting && !old.suspension.isLasting
        }
        changes += exposures(result)
        if !changes.isEmpty { changes.append(.subject(SponsorChange.announced(isSuspension: isSuspension))) }
        return changes + timeoutEnds.map { .subject(SponsorChange.reviewQueued($0.key, at: $0.value)) }
    }

    private func items(in state: GuildState) -> [Sponsored] {
        concerned.sorted().flatMap { state.sponsors.items[$0] ?? [] }
    }

    private mutating func review(_ items: [Sponsored], _ result: GuildState) -> [GuildChange] {
        var (after, changes) = (SponsorRights(result), [GuildChange]())
        for item in items {
            var new = item.suspension
            if let entry = removals[item.sponsorID], !new.removals.contains(entry),
                new.removals.count < Self.removalLimit
            {
                new.removals.append(entry)
            }
            new.removals.removeAll(where: undone.contains)
            if let account, account.userID == item.sponsorID { new.isLocked = account.isLocked }
            new.hasLostRight = hasLostRight(to: item, &after) ?? new.hasLostRight
            let end = timeoutEnd(suspending: item, result)
            new.isTimedOut = end != nil
            if let end { timeoutEnds[item.sponsorID] = end }
            if new != item.suspension { changes += result.changes(giving: item, new, at: now, cutoff: cutoff) }
        }
        return changes
    }

    /// A timeout suspends what speaks or acts, and only as it begins, so that an adoption lasts.
    private func timeoutEnd(suspending item: Sponsored, _ result: GuildState) -> Timestamp? {
        guard item.id.kind == .webhook || item.id.kind == .bot,
            item.suspension.isTimedOut || before.state.timeoutEnd(of: item.sponsorID, at: now) == nil
        else { return nil }
        return result.timeoutEnd(of: item.sponsorID, at: now)
    }

    /// True at a loss, false while the sponsor could create the item, and otherwise nil.
    private mutating func hasLostRight(to item: Sponsored, _ after: inout SponsorRights) -> Bool? {
        let (id, leaves) = (item.sponsorID, leavers.contains(item.sponsorID))
        switch item.id {
        case .invite, .template:
            // A person's outlast their leaving. A bot's do not, or its owner could withdraw it before their ban.
            if leaves { return before.state.botIDs.contains(id) ? true : nil }
            return after.state.isMember(id) ? false : nil
        case .webhook:
            if leaves { return true }
            guard let channelID = item.channelID, after.state.channels[channelID] != nil else { return nil }
            if after.of(id).webhookChannels.contains(channelID) { return false }
            // A loss in a deleted channel shows when that is restored.
            guard let former = before.channel(of: item.id) else { return true }
            return before.of(id).webhookChannels.contains(former) ? true : nil
        case .bot:
            if leaves { return true }
            let (needed, held) = (after.state.permissions(toSponsor: item), after.of(id).inGuild)
            if held.isSuperset(of: needed) { return false }
            return held.isSuperset(of: needed.intersection(before.of(id).inGuild)) ? nil : true
        }
    }

    /// A plugin's bot keeps no secrets, and no bot reads a plugin's address.
    private mutating func exposures(_ result: GuildState) -> [GuildChange] {
        var (after, channels, plugins) = (SponsorRights(result), [ChannelID: [UserID]](), [UserID]())
        let pluginBots = Set(result.pluginRoles.all.values.compactMap(\.botID))
        for id in concerned.subtracting(pluginBots).sorted() {
            let isLocked = account?.userID == id && account?.isLocked == true
            let (had, has) = (before.of(id), isLocked ? SponsorRights.Held() : after.of(id))
            for channelID in had.webhookChannels.subtracting(has.webhookChannels)
            where after.watches(channelID) && channels[channelID, default: []].count < Statement.exposedReaders {
                channels[channelID, default: []].append(id)
            }
            if had.inGuild.subtracting(has.inGuild).contains(.manageGuild), !before.state.botIDs.contains(id) {
                plugins.append(id)
            }
        }
        guard !channels.isEmpty || !plugins.isEmpty else { return [] }
        return [.subject(SponsorChange.secretsExposed(channels, ofPlugins: plugins.suffix(Statement.exposedReaders)))]
    }
}

extension Sponsored {
    var botID: UserID? {
        // Swift 6.3's optimiser crashes when it inlines this through a key path.
        @inline(never) get { if case .bot(let id) = id { id } else { nil } }
    }
}
