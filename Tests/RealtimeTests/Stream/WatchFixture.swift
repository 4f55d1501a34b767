import FluxCluster
import FluxCommands
import FluxCore
import FluxStore
import Testing

@testable import FluxRealtime

final class Watcher: StreamSubscriber {
    let userID: UserID
    let watchList: WatchList?
    private var received: [String] = []
    private(set) var deletedTail: DeletedTail?

    init(_ id: UInt64, watches: Bool = true) {
        userID = UserID(id)
        watchList = watches ? WatchList([]) : nil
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
    func subscriptionEnded(_ key: StreamKey, isUnconfirmed: Bool) {}
    func perform(_ control: StreamControl) {}
    func subscriptionBroken(_ key: StreamKey) {}

    func take() -> [String] { exchange(&received, with: []) }
}

/// One loop's registry, with a guild of one channel.
protocol WatchFixture {
    var registry: SubscriptionRegistry { get }
}

extension WatchFixture {
    var key: StreamKey { .guild(GuildID(7)) }
    var channel: ChannelID { ChannelID(70) }
    var recounts: RecountQueue { registry.watching.recounts }

    func join(_ id: UInt64, _ opening: WatchOpening = WatchOpening(roles: [], isLarge: false)) throws -> Watcher {
        let watcher = Watcher(id)
        let (subscription, _) = registry.register(watcher, to: key)
        registry.watching.open(key.id, opening, for: try #require(watcher.watchList))
        registry.becomeLive(subscription, at: .none, visibility: ChannelVisibility([channel]))
        return watcher
    }

    /// The event with this seq. A new message has its seq as its id.
    func publish(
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

    func ack(_ id: UInt64, _ watcher: Watcher, isManual: Bool = false) throws {
        registry.watching.acknowledged(
            ReadAck(channelID: channel, messageID: MessageID(id), isManual: isManual),
            for: try #require(watcher.watchList))
    }

    func answer(
        _ batch: [RecountQueue.Question], _ count: Int, upTo seq: UInt64, relayed: Int64? = 0, stored: UInt64 = 0
    ) {
        let head = LogHead(seq: Int64(seq), epoch: 1, lastMessageID: MessageID(seq))
        let heads = relayed.map { [ChannelHead(channelID: channel, sequence: max($0, head.seq), epoch: 1)] } ?? []
        let answers = batch.map { asked in
            var answer = MentionCount(count: count, head: head)
            answer.mark = max(asked.question.readUpTo ?? MessageID(0), MessageID(stored))
            return answer
        }
        _ = recounts.finish(batch, with: answers, relayed: heads)
    }

    /// The next batch, without the questions for deleted tails.
    func questions() -> [MentionQuestion] { recounts.take().map(\.question).filter { $0.userID != UserID(0) } }
}
