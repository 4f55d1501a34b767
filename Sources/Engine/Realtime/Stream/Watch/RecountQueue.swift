import DequeModule
import FluxCore
import FluxStore

/// A count of mentions that a session is owed. There is at most one for each session and channel.
struct Recount {
    /// The head that Postgres must have reached: events are broadcast before they are committed.
    var needed: ChannelHead
    /// The count that the client has; nil if that is not known.
    var shown: Int?
    /// Whether the client may also take the channel for read when it is not, or the other way round.
    var checksUnread: Bool
    /// Whether the client's mark may be above the stored one. No ack or own message cancels such a recount.
    var checksMark = false
    /// Whether the session is known to see the channel if it is a private thread. If not, and it is no member, the owner is asked.
    var isReader = true
    /// The thread's seq before the owner was asked. Its yes covers nothing later: an archived thread may be lost without an event (I7).
    var checkedUpTo: SequenceNumber?
    /// Names the question in flight; 0 while it is queued.
    var ticket: UInt64 = 0
    /// How many answers were compared with `needed`.
    var attempts = 0

    /// After so many attempts a lagging answer is taken: by then the change is committed or withdrawn.
    private static let maximumAttempts = 600

    /// Whether Postgres had come far enough. - Parameter epoch: as in `RecountQueue.Question`.
    mutating func isMet(by answer: MentionCount, relayed: ChannelHead, in epoch: Epoch) -> Bool {
        // The session may have got events elsewhere that this loop never saw. The relay has seen them all.
        if attempts == 0, checksUnread || needed.sequence == 0, needed.isBehind(relayed) { needed = relayed }
        defer { attempts += 1 }
        return answer.head.seq >= needed.sequence || needed.epoch < epoch || attempts >= Self.maximumAttempts
    }
}

/// One loop's recounts of mentions (protocol 10.7). It decides what to ask and which answers hold; its owner asks Postgres.
///
/// The node keeps no counts: it could not tell what a deletion takes from one without knowing every session's read marks.
/// An answer holds if nothing has changed for the session since the question, so it is right at its place among the dispatches.
package final class RecountQueue {
    /// The most questions of one query.
    package static let batchSize = 256
    /// How long the first question waits for the commit, and a repeated one for the next attempt, in milliseconds.
    package static let delay: Int64 = 100
    /// The most access checks in flight for one guild, so that one without an owner holds up no other. Further ones stay queued.
    static let accessCheckLimit = 16

    /// The heads that Postgres had, by stream, each with its guild's version.
    package typealias Heads = [StreamKey: [(head: ChannelHead, version: UInt64)]]

    /// Whom a recount is for.
    fileprivate enum Target {
        case session(WatchedGuild, ChannelID)
        /// All viewers of a channel whose last message may be deleted. They share one question and one event.
        case viewers(ChannelActivity, WatchIndex)

        var index: WatchIndex {
            switch self {
            case .session(let guild, _): guild.index
            case .viewers(_, let index): index
            }
        }

        /// Nil once nobody is left to be told.
        var recount: Recount? {
            get {
                switch self {
                case .session(let guild, let channel): guild.subscription == nil ? nil : guild.recounts[channel]
                case .viewers(let activity, let index): index.count == 0 ? nil : activity.tailCheck
                }
            }
            nonmutating set {
                switch self {
                case .session(let guild, let channel):
                    guild.recounts[channel] = newValue
                    if guild.recounts.isEmpty { guild.recounts = [:] }
                case .viewers(let activity, _): activity.tailCheck = newValue
                }
            }
        }

        var question: MentionQuestion {
            switch self {
            case .session(let guild, let channel):
                // Postgres may lack the mark of an own message. One from before the join is stored, or ended with a former membership.
                let mark = guild.list.marks[channel].flatMap { $0 >= guild.joinedAt ? $0 : nil }
                var question = MentionQuestion(
                    userID: guild.subscription?.subscriber.userID ?? UserID(0), channelID: channel,
                    readUpTo: recount?.checksMark == true ? nil : mark, guildID: guild.id)
                if question.search == .marked { question.parents = guild.revealed?.sorted() ?? [] }
                return question
            case .viewers(let activity, _): return MentionQuestion(channelID: activity.id)
            }
        }
    }

    package struct Question {
        package let question: MentionQuestion
        fileprivate let target: Target
        fileprivate let ticket: UInt64
        /// The stream's epoch before Postgres was asked. What an earlier owner had not committed by then, it never will (I1).
        fileprivate let epoch: Epoch
    }

    /// Called when the queue was idle and has work. Call `take` after `delay`, and again after each `finish`, until it gives nothing.
    package var onWork: () -> Void = {}
    /// Asks a guild's owner whether a person may view a private thread. The answer is nil if the owner could not be asked.
    var checkAccess: (MentionQuestion, @escaping (Bool?) -> Void) -> Void = { _, answer in answer(false) }
    private var isIdle = true
    private var queue: Deque<Target> = []
    private var lastTicket: UInt64 = 0

    /// Queues a recount, in place of the one that is queued or in flight.
    func request(
        _ needed: ChannelHead, for guild: WatchedGuild, shown: Int? = nil, checksUnread: Bool = false,
        checksMark: Bool = false, isReader: Bool = true
    ) {
        let recount = Recount(
            needed: needed, shown: shown, checksUnread: checksUnread || checksMark, checksMark: checksMark,
            isReader: isReader)
        request(recount, for: .session(guild, needed.channelID))
    }

    /// Queues a search, whose channels are then recounted.
    func search(_ search: MentionQuestion.Search, for guild: WatchedGuild) {
        request(.start(of: search.id), for: guild)
    }

    /// Queues the question whether a channel ends in deleted messages.
    func checkTail(_ needed: ChannelHead, of activity: ChannelActivity, in index: WatchIndex) {
        request(Recount(needed: needed, checksUnread: true), for: .viewers(activity, index))
    }

    private func request(_ recount: Recount, for target: Target) {
        var recount = recount
        let former = target.recount
        if let former {
            if recount.needed.isBehind(former.needed) { recount.needed = former.needed }
            if former.checksUnread { recount.checksUnread = true }
            if former.checksMark { recount.checksMark = true }
            if former.isReader { recount.isReader = true }
        }
        target.recount = recount
        if former?.ticket != 0 { enqueue(target) }
    }

    private func enqueue(_ target: Target) {
        queue.append(target)
        if exchange(&isIdle, with: false) { onWork() }
    }

    /// The next batch. If it is empty, the queue is idle.
    package func take() -> [Question] {
        var batch: [Question] = []
        while batch.count < Self.batchSize, let target = queue.popFirst() {
            guard target.recount?.ticket == 0 else { continue }
            lastTicket += 1
            target.recount?.ticket = lastTicket
            batch.append(
                Question(
                    question: target.question, target: target, ticket: lastTicket,
                    epoch: target.index.stream.position.epoch))
        }
        if batch.isEmpty { (isIdle, queue) = (true, []) }
        return batch
    }

    /// The heads that a batch was counted at: one for each channel, as one query sees one moment.
    package static func heads(of batch: [Question], in answers: [MentionCount?]?) -> Heads {
        var (heads, known): (Heads, Set<ChannelID>) = ([:], [])
        for case (let asked, let answer?) in zip(batch, answers ?? []) where asked.question.search == nil {
            let channel = asked.question.channelID
            guard known.insert(channel).inserted else { continue }
            let head = ChannelHead(channelID: channel, sequence: answer.head.seq, epoch: answer.head.epoch)
            heads[.guild(asked.target.index.guildID), default: []].append(
                (head, answer.parentID == nil ? .max : answer.guildVersion))
        }
        return heads
    }

    /// Dispatches the answers that hold, and queues those again that came too early.
    /// - Parameters:
    ///   - answers: in the order of the batch; nil if Postgres could not be asked.
    ///   - relayed: from `RelayHub.heads(reaching:of:)`. A channel that is missing waits: a loss of access may be on its way (I7).
    /// - Returns: the milliseconds until the next `take`.
    package func finish(_ batch: [Question], with answers: [MentionCount?]?, relayed: [ChannelHead]) -> Int64 {
        let relayed = Dictionary(relayed.map { ($0.channelID, $0) }) { first, _ in first }
        var isWaiting = false
        for (position, asked) in batch.enumerated() {
            let (target, channel) = (asked.target, asked.question.channelID)
            guard var recount = target.recount, recount.ticket == asked.ticket else { continue }
            if case .session(let guild, _) = target, let mark = answers?[position]?.mark,
                mark != guild.list.marks[channel] ?? MessageID(0)
            {
                // The client may lack this mark, which would hide the messages that were withheld.
                (recount.shown, recount.checksUnread) = (nil, true)
            }
            if recount.checksUnread, let activity = target.index.channels[channel], activity.newest == nil,
                let head = activity.deletion?.head, recount.needed.isBehind(head)
            {
                recount.needed = head
            }
            var holds = answers != nil
            if case .session(let guild, _) = target, guild.isBuffering { holds = false }
            if holds, asked.question.search == nil, let answer = answers?[position] {
                holds = relayed[channel].map { recount.isMet(by: answer, relayed: $0, in: asked.epoch) } ?? false
            }
            // Postgres cannot tell whether somebody sees a private thread as a moderator.
            let seq = answers?[position]?.head.seq
            let needsCheck = !recount.isReader && answers?[position]?.isClosed == true && seq != recount.checkedUpTo
            if holds, needsCheck, target.index.accessChecks < Self.accessCheckLimit {
                beginAccessCheck(of: asked, at: seq)
                continue
            }
            guard holds, !needsCheck else {
                recount.ticket = 0
                target.recount = recount
                queue.append(target)
                isWaiting = true
                continue
            }
            target.recount = nil
            switch (target, asked.question.search, answers?[position]) {
            case (.session(let guild, _), let search?, let answer): found(answer?.found ?? [:], by: search, for: guild)
            case (.session(let guild, _), _, let answer?): tell(guild, answer, to: recount)
            case (.viewers(let activity, let index), _, let answer?): tellViewers(of: activity, answer, in: index)
            default: break
            }
        }
        if answers == nil { return 10 * Self.delay }
        // A long queue leaves Postgres a pause for other work.
        return isWaiting || queue.count < Self.batchSize ? Self.delay : Self.delay / 10
    }

    /// If the session may view the thread, it is recounted. The recount stays in flight meanwhile, so it hears of a loss (I7).
    private func beginAccessCheck(of asked: Question, at seq: SequenceNumber?) {
        asked.target.recount?.checkedUpTo = seq
        asked.target.index.accessChecks += 1
        checkAccess(asked.question) { [weak self] mayView in
            guard let self else { return }
            asked.target.index.accessChecks -= 1
            guard var recount = asked.target.recount, recount.ticket == asked.ticket else { return }
            guard mayView != false else {
                asked.target.recount = nil
                return
            }
            if mayView == nil { recount.checkedUpTo = nil }
            recount.ticket = 0
            asked.target.recount = recount
            enqueue(asked.target)
        }
    }

    private func found(_ found: [ChannelID: ChannelID], by search: MentionQuestion.Search, for guild: WatchedGuild) {
        var found = found
        let revealed = search == .marked ? exchange(&guild.revealed, with: []) : nil
        // The mark of an own message may not be committed yet.
        for id in guild.list.marks.keys where search == .marked && guild.sees(id) {
            found[id] = guild.index.channels[id]?.audience.channel ?? id
        }
        for (id, parent) in found.sorted(by: { $0.key < $1.key }) where guild.mayView(parent) {
            // A channel that came into view by itself has its own recount.
            if let revealed, id == parent || !revealed.contains(parent) { continue }
            // The readers of a private thread's last event may not be today's.
            request(.start(of: id), for: guild, checksMark: search == .marked, isReader: false)
        }
    }

    private func tell(_ guild: WatchedGuild, _ answer: MentionCount, to recount: Recount) {
        let channel = recount.needed.channelID
        guard guild.mayView(answer.parentID ?? channel), let subscriber = guild.subscription?.subscriber else { return }
        let (activity, last) = (guild.index.channels[channel], answer.head.lastMessageID ?? MessageID(0))
        guild.countedUpTo = max(guild.countedUpTo, last)
        if recount.checksUnread {
            let deleted = activity?.newest == nil ? activity?.deletion?.upTo : nil
            let tail = answer.deletedTail(including: deleted ?? MessageID(0))
            // A later message may have been withheld, because the session knew that the channel was unread.
            let newest = max(last, activity?.isVisible(to: guild) == true ? activity?.newest ?? last : last)
            let isFollowed = answer.isFollowedArchive
            if let tail, tail.upTo >= newest {
                if tail.upTo > answer.mark {
                    subscriber.receive(.unread(tail, in: channel, of: guild.id, isFollowedArchive: isFollowed))
                }
            } else if newest > answer.mark {
                subscriber.receive(.unread(newest, in: channel, of: guild.id, isFollowedArchive: isFollowed))
            }
            if tail != nil || newest <= answer.mark { activity?.arm(guild) }
        }
        guard answer.count != recount.shown else { return }
        if answer.mark == MessageID(0) {
            guild.list.marks[channel] = nil
        } else {
            guild.list.mark(answer.mark, in: channel, isManual: true)
        }
        subscriber.receive(.mentions(answer.count, after: answer.mark, in: channel, of: guild.id))
    }

    private func tellViewers(of activity: ChannelActivity, _ answer: MentionCount, in index: WatchIndex) {
        guard activity.newest == nil, let tail = answer.deletedTail(including: activity.deletion?.upTo ?? MessageID(0)),
            exchange(&activity.toldTail, with: tail) != tail
        else { return }
        let run = EventRun([.unread(tail, in: activity.id, of: index.guildID)])
        for guild in index.viewers(of: activity) where !activity.isUnchanged(by: tail, for: guild) {
            guild.subscription?.subscriber.receive(run)
            activity.arm(guild)
        }
    }
}
