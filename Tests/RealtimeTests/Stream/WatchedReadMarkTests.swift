import FluxCluster
import FluxCommands
import FluxCore
import FluxStore
import Testing

@testable import FluxRealtime

/// A session's read marks when the user's owner dies, or when a message is retracted.
@Suite struct WatchedReadMarkTests: WatchFixture {
    let registry = SubscriptionRegistry()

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

    /// A client forgets the mark of a hidden channel, and gets it back with the recount.
    @Test(arguments: [false, true]) func aLateAckKeepsTheRecountOfALaterMark(othersAreMentioned: Bool) throws {
        let watcher = try join(1)
        publish(.messageCreate, 1)
        publish(.messageCreate, 2, Mentioned(author: watcher.userID))
        publish(.messageCreate, 3, Mentioned(users: othersAreMentioned ? [UserID(2)] : []))
        recounts.request(.start(of: channel), for: try #require(watcher.watchList?.guilds[key.id]), checksUnread: true)
        try ack(1, watcher)
        let batch = recounts.take()
        #expect(batch.map(\.question.readUpTo) == [MessageID(2)])
        answer(batch, 0, upTo: 3)
        #expect(watcher.take().last == "mentionsUpdate 0")
    }

    @Test(arguments: [true, false]) func aStoredMarkThatOvertakesItsAckHidesNoMessage(isNew: Bool) throws {
        let watcher = try join(1)
        let mention = Mentioned(users: [watcher.userID])
        publish(.messageCreate, 1, mention)
        publish(.messageCreate, 2)
        publish(.messageDelete, 3, about: 1, mention)
        #expect(watcher.take() == ["messageCreate 1"])
        var answer = MentionCount(count: 0, head: LogHead(seq: 3, epoch: 1, lastMessageID: MessageID(2)))
        (answer.mark, answer.markVersion) = (MessageID(1), isNew ? Watcher.openedAt : 1)
        let relayed = ChannelHead(channelID: channel, sequence: 3, epoch: 1)
        _ = recounts.finish(recounts.take(), with: [answer], relayed: [relayed])
        #expect(watcher.take() == (isNew ? ["channelUnread 2"] : []) + ["mentionsUpdate 0"])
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

    @Test func aMessageAboveARetractedIDIsAnnouncedAfterOneBelowIt() throws {
        let watcher = try join(1)
        publish(.messageCreate, 1, about: 90)
        publish(.messageDelete, 2, about: 90, Mentioned(author: UserID(2)))
        publish(.messageCreate, 3)
        _ = watcher.take()
        for seq: UInt64 in 4...5 { publish(.messageCreate, seq, about: 87 + seq) }
        for _ in 0..<2 { answer(recounts.take(), 0, upTo: 5) }
        #expect(watcher.take() == ["channelUnread 91"])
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

        let other = Self()
        let after = try other.join(1)
        other.registry.watching.restore(state, into: try #require(after.watchList))
        for seq: UInt64 in 3...4 {
            if seq == 4 { other.publish(.messageCreate, seq) }
            for _ in 0..<2 { other.answer(other.recounts.take(), 0, upTo: seq) }
            #expect(after.deletedTail == DeletedTail(after: MessageID(seq), upTo: MessageID(90)))
        }
    }

    @Test func aThreadsRetractedIDOutlastsASecondMove() throws {
        let retracted = [ChannelID(71): MessageID(90)]
        let (moved, bystander) = (try join(1), try join(2))
        let list = try #require(moved.watchList)
        var state = list.state
        state.guilds[key.id]?.retracted = retracted
        registry.watching.restore(state, into: list)
        #expect(list.state.guilds[key.id]?.retracted == retracted)
        #expect(bystander.watchList?.state.guilds[key.id]?.retracted == [:])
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
}
