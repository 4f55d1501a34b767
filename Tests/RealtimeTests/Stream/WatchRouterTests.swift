import FluxCluster
import FluxCommands
import FluxCore
import FluxStore
import Testing

@testable import FluxRealtime

/// The races of watched channels, which real nodes show only by chance (protocol 10.7).
@Suite struct WatchRouterTests {
    private final class Watcher: StreamSubscriber {
        let userID: UserID
        let watchList: WatchList?
        let readMarks: SessionMarks?
        private var received: [String] = []
        private(set) var deletedTail: DeletedTail?

        static let openedAt: Int64 = 1_000_000

        init(_ id: UInt64, watches: Bool = true) {
            userID = UserID(id)
            watchList = watches ? WatchList([], at: Self.openedAt) : nil
            readMarks = watchList ?? SessionMarks(at: Self.openedAt)
        }

        func receive(_ event: StreamEvent) {
            if event.kind == .messageAck, let ack = ReadAck(event.json), ack.isManual {
                return received.append("manualAck \(ack.messageID)")
            }
            let number = event.json["mention_count"]?.intValue.map(String.init)
            let id = event.json["last_message_id"]?.snowflakeValue ?? event.messageID
            if let id, let upTo = event.json["deleted_up_to"]?.snowflakeValue {
                deletedTail = DeletedTail(after: id, upTo: upTo)
            }
            received.append("\(event.kind) \(number ?? id?.description ?? "")")
        }
        func subscriptionEnded(_ key: StreamKey, isInDoubt: Bool) {}
        func perform(_ control: StreamControl) {}
        func subscriptionBroken(_ key: StreamKey) {}

        func take() -> [String] { exchange(&received, with: []) }
    }

    private let registry = SubscriptionRegistry()
    private let key = StreamKey.guild(GuildID(7))
    private let channel = ChannelID(70)
    private var recounts: RecountQueue { registry.watching.recounts }

    private func join(_ id: UInt64, _ opening: WatchOpening = WatchOpening(roles: [], isLarge: false)) throws -> Watcher
    {
        let watcher = Watcher(id)
        let (subscription, _) = registry.register(watcher, to: key)
        registry.watching.open(key.id, opening, for: try #require(watcher.watchList))
        registry.becomeLive(subscription, at: .none, visibility: ChannelVisibility([channel]))
        return watcher
    }

    /// The event with this seq. A new message has its seq as its id.
    private func publish(
        _ kind: EventKind, _ seq: UInt64, about id: UInt64? = nil, _ mentioned: Mentioned? = Mentioned(),
        body: String = ""
    ) {
        let head = ChannelHead(channelID: channel, sequence: Int64(seq), epoch: 1)
        registry.deliver(
            StreamEvent(
                position: StreamPosition(epoch: 1, number: seq), kind: kind, body: Array(body.utf8),
                audience: .viewers(of: channel), mark: .log(head, kind, messageID: MessageID(id ?? seq)),
                mentioned: mentioned), of: key)
    }

    private func ack(_ id: UInt64, _ watcher: Watcher, isManual: Bool = false) throws {
        registry.watching.acknowledged(
            ReadAck(channelID: channel, messageID: MessageID(id), isManual: isManual),
            for: try #require(watcher.watchList))
    }

    private func answer(_ batch: [RecountQueue.Question], _ count: Int, upTo seq: UInt64, relayed: Int64? = 0) {
        let head = LogHead(seq: Int64(seq), epoch: 1, lastMessageID: MessageID(seq))
        let heads = relayed.map { [ChannelHead(channelID: channel, sequence: max($0, head.seq), epoch: 1)] } ?? []
        let answers = batch.map { asked in
            var answer = MentionCount(count: count, head: head)
            answer.mark = asked.question.readUpTo ?? MessageID(0)
            return answer
        }
        _ = recounts.finish(batch, with: answers, relayed: heads)
    }

    /// The next batch, without the questions for deleted tails.
    private func questions() -> [MentionQuestion] { recounts.take().map(\.question).filter { $0.userID != UserID(0) } }

    @Test func aDeletedLastMessageCostsOneQuestionAndReachesThoseWhoHadReadTheRest() throws {
        let watchers = try (1...100).map { try join($0) }
        publish(.messageCreate, 1)
        try ack(1, watchers[0])
        publish(.messageCreate, 2)
        publish(.messageDelete, 3, about: 2)
        for watcher in watchers { _ = watcher.take() }
        let batch = recounts.take()
        try #require(batch.count == 1)
        var answer = MentionCount(count: 0, head: LogHead(seq: 3, epoch: 1, lastMessageID: MessageID(2)))
        answer.deletedTail = DeletedTail(after: MessageID(1), upTo: MessageID(2))
        _ = recounts.finish(batch, with: [answer], relayed: [ChannelHead(channelID: channel, sequence: 3, epoch: 1)])
        publish(.messageCreate, 4)
        #expect(
            watchers[0].take() == ["channelUnread 1", "channelUnread 4"] && watchers.allSatisfy { $0.take() == [] })
    }

    @Test func aNewOwnerIsToldOfTheLastOwnMessageUnlessItWasMarkedUnread() throws {
        let watcher = try join(1)
        let list = try #require(watcher.watchList)
        var repeated: [MessageID] = []
        registry.watching.onLostMark = { repeated.append($1.messageID) }
        for seq: UInt64 in 2...3 { publish(.messageCreate, seq, Mentioned(author: watcher.userID)) }
        registry.watching.repeatOwnMarks(of: list)
        try ack(1, watcher, isManual: true)
        registry.watching.repeatOwnMarks(of: list)
        #expect(repeated == [MessageID(3)])
        // The mark of that message reaches the actor after the ack.
        let late: JSON = ["channel_id": JSON(channel), "message_id": "3"]
        registry.watching.follow(StreamEvent(kind: .messageAck, body: late.encoded(), audience: .nobody), for: watcher)
        registry.watching.repeatOwnMarks(of: list)
        #expect(repeated == [MessageID(3), MessageID(3)])
    }

    /// The user's owner dies, and the next one has these marks.
    private func succeed(_ watcher: Watcher, with marks: [ChannelID: UInt64], version: Int64 = 1) throws {
        let stored = marks.mapValues { (id: MessageID($0), version: version) }
        _ = watcher.take()
        if let list = watcher.watchList { registry.watching.forgetWhatWasTold(to: list) }
        registry.watching.follow(
            StreamEvent(kind: .messageAck, body: OwnerMarks(stored).body, audience: .nobody), for: watcher)
    }

    /// The user's owner publishes the mark of an own message.
    private func repeatMark(_ id: UInt64, to watcher: Watcher) {
        let body: JSON = ["channel_id": JSON(channel), "message_id": JSON(MessageID(id))]
        registry.watching.follow(StreamEvent(kind: .messageAck, body: body.encoded(), audience: .nobody), for: watcher)
    }

    @Test(arguments: [true, false]) func aNewOwnerShowsTheMarksThatChangedSinceReady(watches: Bool) throws {
        let watcher = watches ? try join(1) : Watcher(1, watches: false)
        try succeed(watcher, with: [channel: 1], version: Watcher.openedAt - 10_000)
        #expect(watcher.take() == [])
        for expected in [["manualAck 2"], []] {
            try succeed(watcher, with: [channel: 2], version: Watcher.openedAt + 1)
            #expect(watcher.take() == expected)
        }
    }

    @Test func aThousandLostAcksAreTakenBackAfterAMoveWithoutWatch() throws {
        let (before, after) = (Watcher(1, watches: false), Watcher(1, watches: false))
        for id: UInt64 in 1_001...2_000 {
            let body: JSON = ["channel_id": JSON(ChannelID(id)), "message_id": "5"]
            registry.watching.follow(StreamEvent(kind: .messageAck, body: body.encoded()), for: before)
        }
        registry.watching.restore(try #require(before.readMarks).state, into: try #require(after.readMarks))
        try succeed(after, with: [:])
        #expect(after.take() == Array(repeating: "manualAck 0", count: 1_000))
    }

    @Test func withoutWatchAnOwnMessageIsAckedOnlyAfterACorrection() throws {
        let watcher = Watcher(1, watches: false)
        repeatMark(2, to: watcher)
        #expect(watcher.take() == [])
        try succeed(watcher, with: [channel: 1])
        for id: UInt64 in 3...4 { repeatMark(id, to: watcher) }
        #expect(watcher.take() == ["manualAck 1", "messageAck "])
    }

    @Test func aNewOwnerIsToldOnlyOfTheOwnMessagesThatItLacks() throws {
        let watcher = try join(1)
        var repeated: [MessageID] = []
        registry.watching.onLostMark = { repeated.append($1.messageID) }
        publish(.messageCreate, 2, Mentioned(author: watcher.userID))
        for stored: UInt64 in 1...2 { try succeed(watcher, with: [channel: stored]) }
        #expect(repeated == [MessageID(2)])
    }

    @Test func aLateOwnMessageDoesNotUndoAManualAck() throws {
        let watcher = try join(1)
        publish(.messageCreate, 1)
        repeatMark(2, to: watcher)
        try ack(1, watcher, isManual: true)
        publish(.messageCreate, 2, Mentioned(author: watcher.userID))
        #expect(questions().map(\.readUpTo) == [MessageID(1)])
    }

    @Test func anOwnMessageOutdatesTheRecountOfAQuietThread() throws {
        var opening = WatchOpening(roles: [], isLarge: false)
        (opening.isAfterReady, opening.outdated) = (true, [ChannelID(71)])
        let watcher = try join(1, opening)
        #expect(questions().map(\.readUpTo) == [nil])
        let body: JSON = ["channel_id": "71", "message_id": "5"]
        registry.watching.follow(StreamEvent(kind: .messageAck, body: body.encoded(), audience: .nobody), for: watcher)
        #expect(questions().map(\.readUpTo) == [MessageID(5)])
    }

    @Test func aNewOwnerTakesBackOnlyTheAcksThatWereLost() throws {
        let (lost, stored, author) = (try join(1), try join(2), try join(3))
        publish(.messageCreate, 1)
        publish(.messageCreate, 2, Mentioned(author: author.userID))
        for watcher in [lost, stored] { try ack(2, watcher) }
        try succeed(lost, with: [channel: 1])
        try succeed(stored, with: [channel: 2])
        try succeed(author, with: [channel: 1])
        #expect(lost.take() == ["manualAck 1", "channelUnread 2"] && lost.watchList?.marks[channel] == MessageID(1))
        #expect(stored.take() == [] && author.take() == [] && recounts.take().isEmpty)
    }

    @Test func aLostAckOfAQuietThreadIsRecounted() throws {
        let watcher = try join(1)
        var ack = ReadAck(channelID: ChannelID(71), messageID: MessageID(5))
        ack.guildID = key.id
        registry.watching.acknowledged(ack, for: try #require(watcher.watchList))
        let batch = recounts.take()
        #expect(batch.map(\.question.readUpTo) == [MessageID(5)])
        _ = recounts.finish(batch, with: [nil], relayed: [])
        try succeed(watcher, with: [:])
        var search = MentionCount(count: 0, head: LogHead())
        search.found = [ChannelID(71): channel]
        _ = recounts.finish(recounts.take(), with: [search], relayed: [])
        #expect(questions().map(\.readUpTo) == [MessageID(0)])
    }

    @Test func laterMessagesDoNotHideALostMark() {
        var marks = RecentMarks()
        for id: UInt64 in 1...10 { marks.append(MessageID(id), in: ChannelID(id), by: .ownMessage) }
        #expect(marks.ownMessages.first?.messageID == MessageID(1))
    }

    @Test func aMessageVisitsNobodyWhoKnowsThatItsChannelIsUnread() throws {
        let watchers = try (1...1_000).map { try join($0) }
        for seq: UInt64 in 1...100 { publish(.messageCreate, seq) }
        #expect(registry.deliveries == 1_000 && watchers.allSatisfy { $0.take() == ["channelUnread 1"] })
    }

    @Test func whatReadyShowedAsUnreadIsNotAnnounced() throws {
        _ = try join(1)
        publish(.messageCreate, 5)
        let watchers = try [4, 5].map { (read: UInt64) in
            var opening = WatchOpening(roles: [], isLarge: false)
            opening.epoch = 1
            opening.readStates = { [channel: ReadAck(channelID: channel, messageID: MessageID(read))] }
            return try join(read, opening)
        }
        publish(.messageCreate, 6)
        #expect(watchers.map { $0.take() } == [[], ["channelUnread 6"]])
    }

    @Test func anAckThatOvertakesItsMessageDoesNotHideTheNextOne() throws {
        let watcher = try join(1)
        try ack(2, watcher)
        for seq: UInt64 in 1...4 { publish(.messageCreate, seq) }
        #expect(watcher.take() == ["channelUnread 3"])
    }

    @Test func anAckOnALoopThatHasSeenNoMessageIsCheckedInPostgres() throws {
        let watcher = try join(1)
        try ack(2, watcher)
        let batch = recounts.take()
        #expect(batch.map(\.question.readUpTo) == [MessageID(2)])
        answer(batch, 0, upTo: 3)
        #expect(watcher.take() == ["channelUnread 3"])
    }

    @Test func aCountHoldsOnlyIfPostgresAndTheSessionAgreeOnWhatItIncludes() throws {
        let (watcher, bystander) = (try join(1), try join(2))
        let mention = Mentioned(users: [watcher.userID])
        publish(.messageCreate, 1, mention)
        publish(.messageDelete, 2, about: 1, mention)
        answer(recounts.take(), 1, upTo: 1)
        let overtaken = recounts.take()
        publish(.messageCreate, 3, mention)
        answer(overtaken, 0, upTo: 2)
        #expect(watcher.take() == ["messageCreate 1", "messageCreate 3"])
        // Postgres is ahead, so the client counts message 4 twice.
        answer(recounts.take(), 2, upTo: 4)
        publish(.messageCreate, 4, mention)
        _ = recounts.finish(recounts.take(), with: nil, relayed: [])
        answer(recounts.take(), 2, upTo: 4)
        #expect(watcher.take() == ["mentionsUpdate 2", "messageCreate 4", "mentionsUpdate 2"])
        #expect(recounts.take().isEmpty && bystander.take() == ["channelUnread 1"])
    }

    /// The stored mark may not have the ack yet, and would count mentions that are read.
    @Test(arguments: [([3, 4], [4, 2]), ([4, 3], [3, 2])] as [([UInt64], [UInt64])])
    func retractedOwnMessagesAreRecountedFromTheMarkBefore(retracted: [UInt64], marks: [UInt64]) throws {
        let watcher = try join(1)
        let own = Mentioned(author: watcher.userID, everyone: true)
        try ack(2, watcher)
        for seq: UInt64 in 3...4 { publish(.messageCreate, seq, own) }
        for (seq, (id, mark)) in zip(UInt64(5)..., zip(retracted, marks)) {
            publish(.messageDelete, seq, about: id, own)
            #expect(questions().map(\.readUpTo) == [MessageID(mark)])
        }
    }

    /// A stale owner's ids lie above its successor's first ones, and a client's mark moves back only when it is told to.
    @Test(arguments: [0, 1] as [UInt64]) func aRetractedMarkGoesBackBeforeLowerIdsCome(read: UInt64) throws {
        let watcher = try join(1)
        let own = Mentioned(author: watcher.userID)
        publish(.messageCreate, 1)
        if read > 0 { try ack(read, watcher) }
        publish(.messageCreate, 2, about: 90, own)
        _ = watcher.take()
        publish(.messageDelete, 3, about: 90, own)
        publish(.messageCreate, 4, own)
        publish(.messageCreate, 5)
        #expect(watcher.take() == ["manualAck \(read)", "messageCreate 4", "channelUnread 5"])
        // The own message has cancelled the recount, so nothing else would take the mark back.
        #expect(questions().isEmpty)
    }

    /// The client's last id stays at the retracted one, so the deleted tail decides whether the channel is unread.
    @Test func theDeletedTailFollowsMessagesBelowARetractedID() throws {
        let watcher = try join(1)
        publish(.messageCreate, 1)
        publish(.messageCreate, 2, about: 90)
        publish(.messageDelete, 3, about: 90)
        for seq: UInt64 in 4...5 {
            publish(.messageCreate, seq)
            _ = watcher.take()
            answer(recounts.take(), 0, upTo: seq - 1)
            answer(recounts.take(), 0, upTo: seq)
            #expect(watcher.take() == ["channelUnread \(seq)"])
        }
        publish(.messageCreate, 6, about: 91)
        #expect(recounts.take().isEmpty)
    }

    /// The client would take every message below the retracted id for deleted, and the channel for read.
    @Test func theDeletedTailFollowsASessionToALoopThatSawNoRetraction() throws {
        let before = try join(1)
        publish(.messageCreate, 1, about: 90)
        publish(.messageDelete, 2, about: 90, Mentioned(author: UserID(2)))
        publish(.messageCreate, 3)
        for _ in 0..<2 { answer(recounts.take(), 0, upTo: 3) }
        var writer = WireWriter(version: .current)
        writer.value(try #require(before.watchList).state)
        var reader = WireReader(writer.bytes, version: .current)
        let state = try reader.value(WatchState.self)

        let other = WatchRouterTests()
        let after = try other.join(1)
        other.registry.watching.restore(state, into: try #require(after.watchList))
        for seq: UInt64 in 3...4 {
            if seq == 4 { other.publish(.messageCreate, seq) }
            for _ in 0..<2 { other.answer(other.recounts.take(), 0, upTo: seq) }
            #expect(after.deletedTail == DeletedTail(after: MessageID(seq), upTo: MessageID(90)))
        }
    }

    @Test func aRetractionKeepsTheAcksAroundIt() throws {
        let watcher = try join(1)
        let own = Mentioned(author: watcher.userID)
        func markAfterRetracting(_ id: UInt64, meanwhile: () throws -> Void = {}) throws -> [MessageID?] {
            publish(.messageCreate, id, own)
            try meanwhile()
            publish(.messageDelete, id + 1, about: id, own)
            return questions().map(\.readUpTo)
        }
        #expect(try markAfterRetracting(2) == [nil])
        #expect(try markAfterRetracting(5) { try ack(4, watcher) } == [MessageID(4)])
        #expect(try markAfterRetracting(7) { try ack(7, watcher) } == [MessageID(7)])
        try ack(1, watcher, isManual: true)
        #expect(try markAfterRetracting(9) == [MessageID(1)])
        registry.watching.forgetWhatWasTold(to: try #require(watcher.watchList))
        #expect(try markAfterRetracting(11) == [nil])
    }

    /// After an outage, Postgres may not have these marks yet.
    @Test func aBurstOfOwnMessagesKeepsTheMarksBeforeIt() {
        let (quiet, busy) = (ChannelID(1), ChannelID(2))
        var marks = RecentMarks()
        marks.append(MessageID(1), in: quiet, by: .ack)
        marks.append(MessageID(2), in: busy, by: .ack)
        marks.append(MessageID(3), in: quiet, by: .ownMessage)
        let burst = (4...200).map { MessageID(UInt64($0)) }
        for id in burst { marks.append(id, in: busy, by: .ownMessage) }
        #expect(marks.retract(MessageID(3), in: quiet) == MessageID(1))
        #expect(burst.map { marks.retract($0, in: busy) }.last == MessageID(2))
    }

    @Test func aBurstOfAcksKeepsTheOwnMessagesBeforeIt() {
        var marks = RecentMarks()
        for id: UInt64 in 1...2 { marks.append(MessageID(id), in: channel, by: .ownMessage) }
        for id: UInt64 in 100...200 { marks.append(MessageID(id), in: ChannelID(id), by: .ack) }
        #expect(marks.retract(MessageID(2), in: channel) == MessageID(1))
        #expect(marks.ownMessages.map(\.messageID) == [MessageID(1)])
    }

    /// The session has told a new owner of the mark while its message was waiting for Postgres.
    @Test func aRetractionKeepsAMarkThatTheOwnerHasTaken() throws {
        let watcher = try join(1)
        let own = Mentioned(author: watcher.userID)
        publish(.messageCreate, 2, own)
        try succeed(watcher, with: [channel: 1])
        repeatMark(2, to: watcher)
        publish(.messageDelete, 3, about: 2, own)
        #expect(watcher.take() == [] && questions().map(\.readUpTo) == [MessageID(2)])
    }

    @Test func aCountIsDroppedWithTheAccess() throws {
        let watcher = try join(1)
        publish(.messageDelete, 2, about: 1, Mentioned(everyone: true))
        let batch = recounts.take()
        let change = AccessChange(
            userID: watcher.userID, visibility: ChannelVisibility([]), revealed: [],
            hidden: [StreamEvent(kind: .channelDelete, body: [])])
        registry.deliver(
            StreamEvent(kind: .channelUpdate, body: [], audience: .nobody, control: .access([change])), of: key)
        answer(batch, 5, upTo: 2)
        #expect(batch.count == 2 && watcher.take() == ["channelDelete "])
    }

    /// An event of private thread 71 with these readers.
    private func publishInThread(_ kind: EventKind, to readers: [UInt64]) {
        let head = ChannelHead(channelID: ChannelID(71), sequence: 1, epoch: 1)
        registry.deliver(
            StreamEvent(
                kind: kind, body: [], audience: .threadReaders(readers.map { UserID($0) }, parent: channel),
                mark: .log(head, kind, messageID: MessageID(1))), of: key)
    }

    /// Answers the next batch for that thread, which nobody has joined. - Returns: whether the count has reached the session.
    private func isToldOfThread(_ watcher: Watcher, seq: Int64 = 1) -> Bool {
        var answer = MentionCount(count: 5, head: LogHead(seq: seq, epoch: 1, lastMessageID: MessageID(1)))
        (answer.parentID, answer.isClosed) = (channel, true)
        let (batch, head) = (recounts.take(), ChannelHead(channelID: ChannelID(71), sequence: 1, epoch: 1))
        _ = recounts.finish(batch, with: batch.map { _ in answer }, relayed: [head])
        return watcher.take().contains("mentionsUpdate 5")
    }

    /// The session loses a private thread, and the loop does not know whether that concerns thread 71.
    private func doubtThreads(of watcher: Watcher) {
        registry.deliver(StreamEvent(kind: .threadDelete, body: [], audience: .users([watcher.userID])), of: key)
    }

    @Test(arguments: [true, false]) func theOwnerDecidesWhoReturnsToAPrivateThread(mayView: Bool) throws {
        recounts.checkAccess = { _, answer in answer(mayView) }
        let other = try join(2)
        // The thread's last event says the opposite.
        publishInThread(.messageUpdate, to: mayView ? [] : [1])
        var opening = WatchOpening(roles: [], isLarge: false)
        opening.isAfterReady = true
        let watcher = try join(1, opening)
        var search = MentionCount(count: 0, head: LogHead())
        search.found = [ChannelID(71): channel]
        _ = recounts.finish(recounts.take(), with: [search], relayed: [])
        #expect(!isToldOfThread(watcher))
        #expect(isToldOfThread(watcher) == mayView)
        #expect(recounts.take().isEmpty && other.take() == [])
    }

    @Test func aModeratorsCountWaitsForAnAccessCheckThatNoLossHasOvertaken() throws {
        var checks: [(Bool?) -> Void] = []
        recounts.checkAccess = { checks.append($1) }
        let watcher = try join(1)
        publishInThread(.messageDelete, to: [1])
        doubtThreads(of: watcher)
        for (answer, isOvertaken) in [(nil, false), (true, true), (true, false)] as [(Bool?, Bool)] {
            #expect(!isToldOfThread(watcher))
            if isOvertaken { doubtThreads(of: watcher) }
            try #require(checks.count == 1)
            checks.removeLast()(answer)
        }
        #expect(isToldOfThread(watcher))
    }

    @Test(arguments: [1, 2] as [UInt64]) func aModeratorsCountFollowsTheThreadsReaders(reader: UInt64) throws {
        let watcher = try join(1)
        publishInThread(.messageDelete, to: [1, 2])
        publishInThread(.messageUpdate, to: [reader])
        #expect(isToldOfThread(watcher) == (reader == 1))
    }

    @Test func anAccessCheckCoversNoLaterMessage() throws {
        var opening = WatchOpening(roles: [], isLarge: false)
        (opening.isAfterReady, opening.outdated) = (true, [ChannelID(71)])
        let watcher = try join(1, opening)
        recounts.checkAccess = { _, answer in answer(true) }
        #expect(!isToldOfThread(watcher))
        recounts.checkAccess = { _, answer in answer(false) }
        #expect(!isToldOfThread(watcher, seq: 2))
        #expect(recounts.take().isEmpty)
    }

    @Test func accessChecksBeyondTheLimitWait() throws {
        var checks: [(Bool?) -> Void] = []
        recounts.checkAccess = { checks.append($1) }
        var opening = WatchOpening(roles: [], isLarge: false)
        (opening.isAfterReady, opening.outdated) = (true, [ChannelID(71)])
        let watchers = try (0...RecountQueue.accessCheckLimit).map { try join(UInt64($0 + 1), opening) }
        let last = try #require(watchers.last)
        #expect(!isToldOfThread(last) && !isToldOfThread(last) && checks.count == RecountQueue.accessCheckLimit)
        for check in exchange(&checks, with: []) { check(false) }
        #expect(!isToldOfThread(last))
        try #require(checks.count == 1)
        checks[0](true)
        #expect(isToldOfThread(last))
    }

    @Test func aGuildWithoutAnOwnerHoldsUpNoOthersAccessChecks() throws {
        let (silent, answering) = (StreamKey.guild(GuildID(8)), key.id)
        recounts.checkAccess = { question, answer in if question.guildID == answering { answer(true) } }
        var opening = WatchOpening(roles: [], isLarge: false)
        (opening.isAfterReady, opening.outdated) = (true, [ChannelID(71)])
        for id: UInt64 in 2...100 {
            let other = Watcher(id)
            let (subscription, _) = registry.register(other, to: silent)
            registry.watching.open(silent.id, opening, for: try #require(other.watchList))
            registry.becomeLive(subscription, at: .none, visibility: ChannelVisibility([channel]))
        }
        let watcher = try join(1, opening)
        #expect(!isToldOfThread(watcher))
        #expect(isToldOfThread(watcher))
    }

    @Test func aCountWaitsForTheEventsThatItIncludes() throws {
        let watcher = try join(1)
        publish(.messageDelete, 2, about: 1, Mentioned(everyone: true))
        for _ in 1...1_000 { answer(recounts.take(), 5, upTo: 9, relayed: nil) }
        #expect(watcher.take() == [])
        answer(recounts.take(), 5, upTo: 9)
        #expect(watcher.take() == ["mentionsUpdate 5"])
    }

    @Test func anAckAfterAMoveWaitsForWhatTheSessionGotElsewhere() throws {
        let watcher = try join(1)
        try ack(2, watcher)
        answer(recounts.take(), 0, upTo: 2, relayed: 3)
        #expect(watcher.take() == [])
        // The channel goes on, and the recount does not chase it.
        answer(recounts.take(), 1, upTo: 3, relayed: 4)
        #expect(watcher.take() == ["channelUnread 3", "mentionsUpdate 1"])
    }

    @Test func aRelayKnowsWhichHeadsItHasNotReached() throws {
        func head(_ epoch: Epoch, _ seq: Int64) -> ChannelHead {
            ChannelHead(channelID: channel, sequence: seq, epoch: epoch)
        }
        let start = StreamPosition(epoch: 2, number: 0)
        let home = Relay(homeAt: start, at: 0)
        #expect(home.head(reaching: head(2, 9)) == head(2, 9) && home.head(reaching: head(3, 9)) == nil)

        var relay = Relay(registeringAt: 0)
        #expect(relay.head(reaching: head(0, 0)) != nil && relay.head(reaching: head(1, 1)) == nil)
        let owner = try #require(NodeID(rawValue: 1))
        let welcome = RelayWelcome(owner: owner, continuation: .begins(start, RelayView(heads: [head(2, 5)])))
        _ = relay.welcomed(welcome, isHere: false)
        let reached = [head(1, 3), head(2, 5), head(2, 6), head(3, 4)].map { relay.head(reaching: $0) }
        #expect(reached == [head(2, 5), head(2, 5), nil, nil])
    }

    @Test func anOlderOwnersEventsAreReadOrRecountedForAll() throws {
        let watchers = [try join(1), try join(2, WatchOpening(roles: [RoleID(9)], isLarge: false))]
        publish(.messageCreate, 1, nil, body: #"{"author":{"id":"3"},"mentions":[],"mention_roles":["9"]}"#)
        publish(.messageCreate, 2, nil, body: #"{"author":{"id":"3"},"mentions":[],"mention_roles":[]}"#)
        #expect(watchers.map { $0.take() } == [["channelUnread 1"], ["messageCreate 1"]])
        publish(.messageDelete, 3, about: 2, nil)
        #expect(questions().isEmpty)
        publish(.messageDelete, 4, about: 1, nil)
        #expect(questions().count == 2)
    }

    @Test func aDeletedRoleMentionRecountsOnlyThoseWhoMayHaveHeldTheRole() throws {
        let role = Mentioned(roles: [RoleID(9)])
        var watchers = try (1...100).map { try join($0, WatchOpening(roles: $0 <= 2 ? role.roles : [], isLarge: true)) }
        publish(.messageCreate, 1, role)
        registry.deliver(
            StreamEvent(
                position: StreamPosition(epoch: 1, number: 2), kind: .guildMemberUpdate,
                body: Array(#"{"roles":[]}"#.utf8), subject: UserID(2)), of: key)
        answer(recounts.take(), 1, upTo: 1)
        watchers.append(try join(101))
        publish(.messageDelete, 3, about: 1, role)
        #expect(questions().map(\.userID) == [0, 1, 100].map { watchers[$0].userID })
    }

    @Test func aRecountInFlightMovesWithItsSession() throws {
        let watcher = try join(1, WatchOpening(roles: [RoleID(9)], isLarge: true))
        let list = try #require(watcher.watchList)
        _ = registry.watching.watch([ChannelID(71)], nonce: nil, for: list)
        registry.watching.setNotifications(["guild_id": "7", "message_notifications": 0], for: list)
        try ack(1, watcher)
        #expect(recounts.take().count == 1)
        var writer = WireWriter(version: .current)
        writer.value(list.state)
        var reader = WireReader(writer.bytes, version: .current)

        let (target, moved) = (SubscriptionRegistry(), Watcher(1))
        _ = target.register(moved, to: key)
        target.watching.restore(try reader.value(), into: try #require(moved.watchList))
        #expect(moved.watchList?.state == list.state && list.rules.count == 1)
        #expect(target.watching.recounts.take().map(\.question.readUpTo) == [MessageID(1)])
    }

    @Test func anOlderNodeIsNotGivenASessionThatWatches() {
        var request = IdentifyRequest(intents: .all, largeThreshold: 50, shard: nil, presence: nil)
        request.watch = []
        var writer = WireWriter(version: WireVersion(rawValue: 6))
        writer.value(
            SessionDescription(
                identity: .init(userID: UserID(1), isBot: false, loginID: nil), request: request, streams: []))
        #expect(!writer.isReadable)
    }
}
