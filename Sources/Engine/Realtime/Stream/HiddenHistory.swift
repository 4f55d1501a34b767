import FluxCore

/// The messages that a subscription without READ_MESSAGE_HISTORY has seen arrive. All older ones are history (protocol 4).
struct SeenMessages {
    /// Channels and threads. At the limit all are forgotten, which only hides more.
    static let limit = 256

    /// The last entry of each log, and the first message since the last gap. Any loss of access leaves such a gap.
    private var logs: [ChannelID: (head: ChannelHead, first: MessageID?)] = [:]

    /// Follows an event that the subscription may get. A repeat changes nothing.
    mutating func note(_ event: StreamEvent) {
        guard case .log(let head, let kind, let messageID)? = event.mark else { return }
        var first = kind == .messageCreate ? messageID : nil
        if let known = logs[head.channelID] {
            guard known.head.isBehind(head) else { return }
            if head.sequence <= known.head.sequence + 1 { first = known.first ?? first }
        } else if logs.count >= Self.limit {
            logs = [:]
        }
        logs[head.channelID] = (head, first)
    }

    func contains(_ id: MessageID, in channelID: ChannelID) -> Bool { logs[channelID]?.first.map { $0 <= id } ?? false }
}

/// A run as readers without READ_MESSAGE_HISTORY get it. Those who may read the same share one version.
struct RunWithoutHistory {
    private let events: [StreamEvent]
    private let repeated: [RepeatedMessage?]
    /// By the indexes of their redacted events.
    private var versions: [[Int]: EventRun] = [:]

    init(_ run: EventRun) {
        events = run.events.map(\.withoutReplyTarget)
        repeated = events.map(RepeatedMessage.init)
    }

    mutating func version(for subscription: Subscription) -> EventRun {
        var hidden: [Int] = []
        for (index, event) in events.enumerated() {
            subscription.seenMessages.note(event)
            if repeated[index]?.isKnown(to: subscription) == false { hidden.append(index) }
        }
        if let known = versions[hidden] { return known }
        var shown = events
        for index in hidden { shown[index] = events[index].with(body: repeated[index]?.redactedBody ?? []) }
        let version = EventRun(shown)
        versions[hidden] = version
        return version
    }
}

/// An event's body that shows an earlier message's content: an update, or a poll's result.
private struct RepeatedMessage {
    private static let keptKeys = [
        "id", "channel_id", "guild_id", "author", "member", "webhook_id", "timestamp", "edited_timestamp", "tts",
        "pinned", "type", "flags", "seq", "epoch",
    ]

    private let body: JSON
    private let id: MessageID?
    private let channelID: ChannelID?
    private let authorID: UserID?

    init?(_ event: StreamEvent) {
        guard event.kind == .messageCreate || event.kind == .messageUpdate else { return nil }
        let body = (try? JSON.parse(event.body)) ?? JSON.null
        let isResult = body["type"]?.intValue == MessageKind.pollResult.rawValue
        guard isResult || event.kind == .messageUpdate else { return nil }
        self.body = body
        id = isResult ? body["message_reference"]?["message_id"]?.snowflakeValue : body["id"]?.snowflakeValue
        channelID = body["channel_id"]?.snowflakeValue
        authorID = body["author"]?["id"]?.snowflakeValue
    }

    func isKnown(to subscription: Subscription) -> Bool {
        guard let id, let channelID else { return false }
        return authorID == subscription.subscriber.userID || subscription.seenMessages.contains(id, in: channelID)
    }

    /// Still a whole message object, because libraries need its keys and clients count its seq.
    var redactedBody: [UInt8] {
        body.keeping(Self.keptKeys).overlaid(with: [
            "content": "", "mention_everyone": false, "mentions": [], "mention_roles": [], "attachments": [],
            "embeds": [], "components": [], "redacted": true,
        ]).encoded()
    }
}
