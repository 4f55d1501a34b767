import FluxCluster
import FluxCore

/// The ranges of member lists that one loop's connections follow (protocol 10.8). Confined to its loop.
///
/// The guild's owner does not know who follows what. Every change of a list is an event in the guild's stream, so the loop asks again
/// when that has moved: at most once a second for a range, however many follow it. A new owner is asked like the last one.
///
/// Rows are held back until the session has passed the guild's last change before them, which may have taken access
/// away (I7). Only the number of connections limits the distinct ranges.
final class LoopMemberLists {
    /// After how many milliseconds a range is asked for though nothing has happened, so that the guild keeps its members sorted.
    static let keepAlive: UInt64 = 20_000

    private final class Follower {
        let session: Session
        /// The version of the range that its client has.
        var shown = 0

        init(_ session: Session) { self.session = session }
    }

    private struct Key: Hashable {
        let range: MemberListRange
        /// Set for the list of one blocked member, to whom some others look offline.
        var viewerID: UserID?
    }

    private final class List {
        let key: Key
        var updates: MemberListUpdates
        var followers: [SessionKey: Follower] = [:]
        var isAsking = false
        var answeredAt: UInt64 = 0

        init(_ key: Key) {
            self.key = key
            updates = MemberListUpdates(range: key.range)
        }
    }

    private unowned let loop: RealtimeLoop
    private var lists: [Key: List] = [:]

    init(loop: RealtimeLoop) { self.loop = loop }

    func add(_ session: Session, to range: MemberListRange) { add(session, under: Key(range: range)) }

    private func add(_ session: Session, under key: Key) {
        let (list, follower) = (lists[key] ?? List(key), Follower(session))
        lists[key] = list
        list.followers[session.key] = follower
        if update(follower, of: list) != nil, list.updates.version == 0 { ask(for: list) }
    }

    func remove(_ session: Session, from range: MemberListRange) {
        for key in [Key(range: range), Key(range: range, viewerID: session.userID)] {
            lists[key]?.followers[session.key] = nil
            if lists[key]?.followers.isEmpty == true { lists[key] = nil }
        }
    }

    /// Once a second.
    func tick() {
        for list in Array(lists.values) {
            guard let position = updateFollowers(of: list) else { continue }
            let isCurrent = list.updates.page.map { $0.position >= position } ?? false
            if !isCurrent || loop.now >= list.answeredAt + Self.keepAlive { ask(for: list) }
        }
    }

    private func ask(for list: List) {
        guard !exchange(&list.isAsking, with: true) else { return }
        let range = list.updates.range
        let request = MemberListRequest(
            range: range, knownDigest: list.updates.page?.digest, viewerID: list.key.viewerID)
        // The reply comes on this loop.
        let asked = LoopConfined(list)
        loop.services.system.invoke(GuildCalls.memberList, on: .guild(range.guildID), request, replyOn: loop.index) {
            RealtimeLoop.current?.memberLists.heard($0, for: asked.value)
        }
    }

    private func heard(_ result: Result<MemberListPage, CallError>, for list: List) {
        list.isAsking = false
        switch result {
        case .success(let page): list.updates.take(page)
        // The next tick asks again.
        case .failure: return
        }
        list.answeredAt = loop.now
        _ = updateFollowers(of: list)
    }

    /// - Returns: the furthest place in the guild's stream of a follower who may view the channel; nil if none may.
    private func updateFollowers(of list: List) -> StreamPosition? {
        Array(list.followers.values).compactMap { update($0, of: list) }.max()
    }

    /// Sends a follower what it lacks. - Returns: its place in the guild's stream; nil if it may not view the channel.
    private func update(_ follower: Follower, of list: List) -> StreamPosition? {
        let (session, range) = (follower.session, list.updates.range)
        guard let subscription = session.subscriptions[.guild(range.guildID)],
            subscription.visibility?.contains(range.channelID) == true,
            let position = loop.registry.position(of: subscription)
        else {
            follower.shown = 0
            return nil
        }
        if list.updates.page?.blockedIDs.contains(session.userID) == true {
            // An earlier follower's event may have ended this one's connection.
            guard list.followers[session.key] === follower else { return nil }
            remove(session, from: range)
            add(session, under: Key(range: range, viewerID: session.userID))
            return nil
        }
        // An older page may be from before the member joined, and then does not say whether they are blocked.
        guard let page = list.updates.page, page.position >= subscription.snapshotPosition else { return position }
        // A page may overtake the change that takes the channel away (I7). A slow client skips versions instead of collecting them.
        if follower.shown < list.updates.version, position >= page.changedAt,
            !session.ring.isOwing
        {
            let event = list.updates.event(after: exchange(&follower.shown, with: list.updates.version))
            session.dispatch(event)
        }
        return position
    }
}
