import DequeModule
import FluxCore
import FluxStore

/// A count of mentions that a session is owed. There is at most one for each session and channel.
struct Recount {
    /// The head that Postgres must have reached: events are broadcast before they are committed.
    var needed: ChannelHead
    /// The count that the client has; nil if that is not known.
    var shown: Int?
    /// Whether the client may also take the channel for read when it is not.
    var checksUnread: Bool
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

    package struct Question {
        package let question: MentionQuestion
        fileprivate let guild: WatchedGuild
        fileprivate let ticket: UInt64
        /// The stream's epoch before Postgres was asked. What an earlier owner had not committed by then, it never will (I1).
        fileprivate let epoch: Epoch
    }

    /// Called when the queue was idle and has work. Call `take` after `delay`, and again after each `finish`, until it gives nothing.
    package var onWork: () -> Void = {}
    private var isIdle = true
    private var queue: Deque<(guild: WatchedGuild, channel: ChannelID)> = []
    private var lastTicket: UInt64 = 0

    /// Queues a recount, in place of the one that is queued or in flight.
    func request(_ needed: ChannelHead, for guild: WatchedGuild, shown: Int? = nil, checksUnread: Bool = false) {
        let former = guild.recounts[needed.channelID]
        let later = former.map { needed.isBehind($0.needed) ? $0.needed : needed }
        guild.recounts[needed.channelID] = Recount(
            needed: later ?? needed, shown: shown, checksUnread: checksUnread || former?.checksUnread == true)
        guard former?.ticket != 0 else { return }
        queue.append((guild, needed.channelID))
        if exchange(&isIdle, with: false) { onWork() }
    }

    /// The next batch. If it is empty, the queue is idle.
    package func take() -> [Question] {
        var batch: [Question] = []
        while batch.count < Self.batchSize, let (guild, channel) = queue.popFirst() {
            guard let subscription = guild.subscription, let recount = guild.recounts[channel], recount.ticket == 0
            else { continue }
            lastTicket += 1
            guild.recounts[channel]?.ticket = lastTicket
            batch.append(
                Question(
                    question: MentionQuestion(
                        userID: subscription.subscriber.userID, channelID: channel, readUpTo: guild.list.marks[channel],
                        joinedAt: guild.joinedAt),
                    guild: guild, ticket: lastTicket, epoch: guild.index.stream.position.epoch))
        }
        if batch.isEmpty { (isIdle, queue) = (true, []) }
        return batch
    }

    /// The heads that a batch was counted at, by stream: one for each channel, as one query sees one moment.
    package static func heads(of batch: [Question], in answers: [MentionCount?]?) -> [StreamKey: [ChannelHead]] {
        var (heads, known): ([StreamKey: [ChannelHead]], Set<ChannelID>) = ([:], [])
        for case (let asked, let answer?) in zip(batch, answers ?? []) {
            let channel = asked.question.channelID
            guard known.insert(channel).inserted else { continue }
            heads[.guild(asked.guild.id), default: []].append(
                ChannelHead(channelID: channel, sequence: answer.head.seq, epoch: answer.head.epoch))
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
            let (guild, channel) = (asked.guild, asked.question.channelID)
            guard guild.subscription != nil, var recount = guild.recounts[channel], recount.ticket == asked.ticket
            else { continue }
            var holds = answers != nil && !guild.isBuffering
            if holds, let answer = answers?[position] {
                holds = relayed[channel].map { recount.isMet(by: answer, relayed: $0, in: asked.epoch) } ?? false
            }
            guard holds else {
                recount.ticket = 0
                guild.recounts[channel] = recount
                queue.append((guild, channel))
                isWaiting = true
                continue
            }
            guild.recounts[channel] = nil
            if guild.recounts.isEmpty { guild.recounts = [:] }
            if let answer = answers?[position] { tell(guild, answer, to: recount) }
        }
        if answers == nil { return 10 * Self.delay }
        // A long queue leaves Postgres a pause for other work.
        return isWaiting || queue.count < Self.batchSize ? Self.delay : Self.delay / 10
    }

    private func tell(_ guild: WatchedGuild, _ answer: MentionCount, to recount: Recount) {
        let channel = recount.needed.channelID
        if let newest = answer.head.lastMessageID {
            guild.countedUpTo = max(guild.countedUpTo, newest)
            if recount.checksUnread, !guild.list.hasRead(newest, in: channel) {
                guild.subscription?.subscriber.receive(.unread(newest, in: channel, of: guild.id))
            }
        }
        guard answer.count != recount.shown else { return }
        guild.subscription?.subscriber.receive(.mentions(answer.count, in: channel, of: guild.id))
    }
}
