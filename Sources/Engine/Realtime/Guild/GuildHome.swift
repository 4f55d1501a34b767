import DequeModule
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

import struct NIOCore.Scheduled

/// A guild in memory, as its actor and those of its channels share it. All of them run on the loop of its slot, so that a
/// permission change and a send meet here.
///
/// `@unchecked Sendable` is sound because only that loop touches it: it is handed to actors of the same slot alone.
///
/// This work still takes a pass over all members in one turn:
/// - Creating or deleting a channel, changing what `@everyone` may see, deleting or restoring a role, ending an undo,
///   turning the rules off, and moving a scheduled event into a private channel.
/// - The deletion of the owner's account, and a new owner's announcement of who is offline.
/// - The first change of a member while an undo's preview runs, which may copy them all.
/// - Collecting the ids for a request for all members, all who are online or all matches of a name, and for the READY
///   of a client that asks for presences without lazy members. A session's next request waits until its client has
///   taken all chunks of the last one.
///
/// A member with an overwrite of their own who leaves costs an update of one channel for each cached set of roles. A
/// departure's cost also grows with the members of all their active threads. Loading a small guild compiles all its
/// filters in one turn.
final class GuildHome: Conversation, @unchecked Sendable {
    let guildID: GuildID
    unowned let loop: RealtimeLoop
    let epoch: Epoch
    /// When this owner read the guild; nil if it founds it.
    let loadedAt: Timestamp?
    /// Nil while there is no such guild (yet).
    var state: GuildState?
    private(set) var publisher: StreamPublisher
    /// Where this owner's part of the stream begins, and what was committed by then.
    private(set) var succession: StreamSuccession
    /// Counts the changes of the guild that were committed; stored with them.
    var version: UInt64
    /// Where the stream stood after the last of them, or when this owner began.
    private(set) var changedAt: StreamPosition
    var watchers: GuildWatchers
    /// Until then inherited watchers look absent only because their relays have yet to register.
    private var keepsWatchersUntil: UInt64 = 0
    var threadUses = ThreadUses()
    /// The posts for which `rereadLastWriter` is at work.
    var rereadPosts: Set<ChannelID> = []
    /// The highest id of its messages. New ones are above it, because mentions count by comparing ids across the guild's channels.
    var newestMessageID: MessageID?
    /// Whether a step of `cleanUp` is scheduled or being committed.
    var isCleaningUp = false
    /// For each hit of an AutoMod rule that is being committed, the refusals that wait for it.
    var unstoredHits: Deque<[CheckedContinuation<Bool, Never>]> = []
    /// For the actors of its forums.
    weak var actor: GuildActor?
    /// Whether a look for idle threads is scheduled.
    var isWatchingThreads = false
    var timeoutTimer: Scheduled<Void>?
    var guestDeadlines: GuestDeadlines
    /// Whether a check of guests is scheduled or running.
    var isCheckingGuests = false
    /// Whether the member list was asked for since the last look at its expiry.
    var wasMemberListRead = false
    /// They wait while the members are sorted. `CallLimits.runningPerActor` bounds them.
    var memberListRequests: [(MemberListRequest, Responder<MemberListPage>)] = []
    var presenceBacklog: PresenceBacklog
    /// Whether the former owner has handed its presences over, or `repeatOfflineMembers` makes up for that.
    var knowsShownPresences: Bool
    var owesOfflineMembers = false
    var isBacklogScheduled = false
    /// Whether a presence has joined the backlog since the stream last said so.
    var hasUnpublishedPresence = false
    private(set) lazy var presenceQuestions = PresenceQuestions(of: self)
    private lazy var ownCommands = OwnCommands(of: guildID, services: loop.services)

    init(guildID: GuildID, epoch: Epoch, state: GuildState?, version: UInt64, loop: RealtimeLoop) {
        self.guildID = guildID
        self.version = version
        watchers = GuildWatchers()
        guestDeadlines = GuestDeadlines(grace: loop.services.limits.resumeMilliseconds)
        presenceBacklog = PresenceBacklog(at: loop.now)
        knowsShownPresences = state?.presences.isEmpty == false
        self.epoch = epoch
        loadedAt = state == nil ? nil : .now()
        self.state = state
        self.loop = loop
        publisher = loop.beginStream(.guild(guildID), epoch: epoch)
        changedAt = publisher.position
        succession = StreamSuccession(
            epoch: epoch, start: publisher.position,
            inherited: RelayView(heads: state?.heads ?? [], version: version))
    }

    /// Takes a deleted guild as it is stored now, because no change of its members' accounts has reached it.
    func replaceState(with stored: GuildState, version: UInt64) {
        var new = stored
        if let old = state {
            (new.mentionChanges, new.deletedHeads) = (old.mentionChanges, old.deletedHeads)
            new.mentionChanges.version += 1
            // Its channels may have removed messages since it was read.
            for channel in old.channelsAndThreads where channel.lastSeq > new.channel(channel.id)?.lastSeq ?? .max {
                new.advance(
                    channel.id, lastMessageID: channel.lastMessageID, lastSequence: channel.lastSeq,
                    epoch: channel.epoch)
            }
        } else {
            // Nothing was published, and no relay has registered.
            succession = StreamSuccession(
                epoch: epoch, start: succession.start, inherited: RelayView(heads: new.heads, version: version))
            self.version = version
        }
        state = new
    }

    /// The guild of a channel that is being activated; its own actor is activated first where it is not here.
    static func active(_ id: GuildID, on loop: RealtimeLoop) async throws -> GuildHome {
        if let home = loop.guilds[id] { return home }
        // A large guild may load for longer than a call waits by default, and all the channel's waiting sends would fail.
        try await CallOptions.$current.withValue(CallOptions(deadline: .seconds(30))) {
            try await loop.services.guild(id).wake()
        }
        guard let home = loop.guilds[id] else { throw APIError.unknownChannel }
        return home
    }

    /// False once its actor is deactivated.
    var isCurrent: Bool { loop.guilds[guildID] === self }

    /// A session of a member on a node listens.
    func watch(_ userID: UserID, on node: NodeID) {
        watchers.begin(userID, on: node, at: publisher.position)
    }

    func unwatch(_ userID: UserID, on node: NodeID) {
        watchers.end(userID, on: node)
        guard watchers.hasManyAbsent, loop.now >= keepsWatchersUntil, state?.isDeleted == false else { return }
        publish(GuildEvent(.channelUpdate, body: [], audience: .nobody, control: .forgotten(watchers.forgetAbsent())))
    }

    /// Call it before the first event.
    func inherit(watchers users: [UserID]) {
        watchers.inherit(users, at: publisher.position)
        keepsWatchersUntil = loop.now + PresenceBacklog.gracePeriod
    }

    /// All who listen on a node, each session once.
    func setWatchers(_ users: [UserID], on node: NodeID) {
        watchers.replace(users, on: node, at: publisher.position)
    }

    /// The state that listeners of the stream have been shown by now.
    var view: RelayView { RelayView(heads: state?.heads ?? [], version: version) }

    // MARK: Changes

    func applied(_ plan: GuildPlan) {
        changedAt = publisher.position
        reviewVoice(after: plan.changes)
        restored(plan.changes)
        for thread in plan.changes.compactMap(\.updatedThread) where thread.thread?.isArchived == false {
            storedAsLoaded(thread.id)
            // `MentionCache` lacks an unloaded thread's imported mentions.
            state?.mentionChanges.version += 1
        }
        // Nobody follows who writes in a thread that is no post.
        for case .subject(let move as MovedThread) in plan.changes where move.old.post == nil {
            rereadLastWriter(of: move.new.id)
        }
        unloadThreads()
        cleanUp()
        watchIdleThreads()
        watchTimeouts()
        watchGuests(plan.addedMembers)
        if plan.changes.contains(where: { $0.restoresGuild }) { watchGuests(state?.guestIDs ?? []) }
        applyVoiceCommands(of: plan)
        for channel in plan.changes.flatMap(\.createdChannels) {
            loop.services.channels.learn(channel.id, ChannelLocation(guildID: guildID))
        }
    }

    /// Hands a statement to the lane, unless that is full. Nobody waits for it.
    func commitInBackground(_ statement: Statement) {
        try? loop.commit(.statements([statement]), slot: Slot(of: guildID), epoch: epoch) { _ in }
    }

    /// Queues a command to the guild itself.
    func followUp(_ operation: GuildOperation, by caller: Caller, body: JSON = .null) {
        ownCommands.add(
            GuildCommand(caller: caller, idempotencyKey: .random(in: 1 ... .max), operation: operation, body: body))
    }

    func publish(_ event: GuildEvent, _ mark: StreamMark? = nil, mentioned: Mentioned? = nil) {
        var control = event.control
        let cause = EventCause.current
        if let cause, case .access(let changes)? = control { control = .access(changes.map { adding(cause, to: $0) }) }
        let next = publisher.next(
            event.kind, body: event.body, audience: event.audience, excluded: event.excluded,
            intents: event.kind.guildIntent ?? [],
            subject: event.subject, control: control, mark: mark, mentioned: mentioned, cause: cause,
            isSummarized: event.isSummarized)
        loop.publish(next, of: publisher.key)
    }

    /// Only bots get copies with the cause, so that people go on sharing the events of a channel that comes or goes.
    private func adding(_ cause: EventCause, to change: AccessChange) -> AccessChange {
        guard state?.members[change.userID]?.user.isBot == true else { return change }
        var change = change
        change.hidden = change.hidden.map { $0.with(cause: cause) }
        change.revealed = change.revealed.map { $0.with(cause: cause) }
        return change
    }

    // MARK: Conversation

    func permissions(of userID: UserID, in channelID: ChannelID) throws(APIError) -> Permissions {
        guard state != nil, state?.isDeleted == false else { throw .unknownChannel }
        return try state?.checkedPermissions(of: userID, in: channelID, at: .now()) ?? []
    }

    func channel(_ id: ChannelID) -> Channel? { state?.channel(id) }

    func participant(_ id: UserID) -> ChatPerson? {
        guard let user = state?.members[id]?.user else { return nil }
        return ChatPerson(user: user, member: state?.plainBody(of: id))
    }

    func memberWithUser(_ id: UserID) -> [UInt8]? { state?.fullBody(of: id) }

    func isMentionable(_ role: RoleID) -> Bool? { role == guildID ? nil : state?.roles[role]?.mentionable }

    func emoji(_ id: EmojiID) -> GuildEmoji? { state?.expressions.emojis[id] }

    func sticker(_ id: Snowflake) -> Sticker? { state?.expressions.stickers[id] }

    func checkMaySend(_ userID: UserID) throws(APIError) {
        // An edit and joining a reaction need no permission that a time-out takes away.
        if let refusal = state?.silence(of: userID, at: .now()) { throw refusal }
    }

    func publish(_ kind: EventKind, body: [UInt8], in channelID: ChannelID, _ entry: LogMark?) {
        let head = entry.map { ChannelHead(channelID: channelID, sequence: $0.sequence, epoch: epoch) }
        let mark = head.map { StreamMark.log($0, kind, messageID: entry?.messageID) }
        if state?.channels.index(forKey: channelID) == nil {
            count(kind, body: body, about: entry?.messageID, inThread: channelID)
        }
        let audience = state?.audience(of: channelID) ?? .nobody
        var mentioned = entry?.mentioned
        if kind == .messageCreate {
            mentioned?.category = audience.channel.flatMap { state?.channels[$0]?.parentID } ?? guildID
            let count = state?.members.count ?? 0
            mentioned?.notifiesAll = state?.guild.notifiesOfAllMessages(memberCount: count) ?? false
        }
        state?.noteTail(kind, of: entry?.messageID, in: channelID)
        if let head { state?.mentionChanges.published(kind, at: head, mentioned) }
        publish(GuildEvent(kind, body: body, audience: audience), mark, mentioned: mentioned)
    }

    func advanced(_ channelID: ChannelID, lastMessageID: MessageID?, lastSequence: SequenceNumber, epoch: Epoch) {
        state?.advance(channelID, lastMessageID: lastMessageID, lastSequence: lastSequence, epoch: epoch)
    }

    func pinned(_ channelID: ChannelID, at moment: Timestamp?) {
        state?.withChannel(channelID) { $0.lastPinAt = moment }
    }
}
