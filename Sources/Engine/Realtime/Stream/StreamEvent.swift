import FluxCore

/// One event of a stream: encoded once where it was decided, shared as bytes by every session that gets it.
///
/// Immutable, so that loops, replay rings and peers hold references to the same bytes.
public final class StreamEvent: Sendable {
    /// Where the event stands in its stream; `StreamPosition.none` for what belongs to one session alone.
    public let position: StreamPosition
    /// The gateway event's kind, whose name is the `t` of a dispatch.
    public let kind: EventKind
    /// The JSON of the dispatch's `d`.
    public let body: [UInt8]
    /// Who among the stream's subscribers gets it.
    public let audience: Audience
    /// Those of the audience `everyone` who do not get it, by growing id. Only presences have any.
    package let excluded: [UserID]
    /// A bot needs one of these intents to get it; empty if it needs none.
    public let intents: Intents
    /// The user whom the event is about and who gets it whatever they asked for; nil if there is none such.
    public let subject: UserID?
    /// The action that the subscribing sessions themselves must take; nil for a plain event.
    public let control: StreamControl?
    /// The durable part of the event; nil for an event that is sent once and not kept.
    public let mark: StreamMark?
    /// Whom a message's event concerns beyond its channel's watchers; nil if its owner did not say, and for other events.
    package let mentioned: Mentioned?
    /// Only the plugins on its owner's node read it. No client gets it, and no other node.
    package let cause: EventCause?
    /// Whether it is one of many events about members, for which lazy sessions get GUILD_MEMBERS_REFRESH. Its subject still gets it.
    package let isSummarized: Bool

    package init(
        position: StreamPosition = .none, kind: EventKind, body: [UInt8], audience: Audience = .everyone,
        excluded: [UserID] = [], intents: Intents = [], subject: UserID? = nil, control: StreamControl? = nil,
        mark: StreamMark? = nil,
        mentioned: Mentioned? = nil, cause: EventCause? = nil, isSummarized: Bool = false
    ) {
        self.position = position
        self.kind = kind
        // READY is large, and is not kept for a resume.
        self.body = kind == .ready ? body : body.fitted
        self.audience = audience
        self.excluded = excluded
        self.intents = intents
        self.subject = subject
        self.control = control
        self.mark = mark
        self.mentioned = mentioned
        self.cause = cause
        self.isSummarized = isSummarized
        HeldEvents.added(cost)
    }

    deinit { HeldEvents.removed(cost) }

    /// The same event at another place of its stream, or with another body or cause.
    func with(position: StreamPosition? = nil, body: [UInt8]? = nil, cause: EventCause? = nil) -> StreamEvent {
        StreamEvent(
            position: position ?? self.position, kind: kind, body: body ?? self.body, audience: audience,
            excluded: excluded, intents: intents, subject: subject, control: control, mark: mark, mentioned: mentioned,
            cause: cause ?? self.cause, isSummarized: isSummarized)
    }

    /// Whether it happens in a direct conversation: of a sharded bot the first session alone gets it.
    public var isOfDirectConversation: Bool { !intents.isDisjoint(with: .direct) }

    /// Whether it tells of a guild's coming and going. A large guild has many such events, and few sessions need them.
    var isOfCrowd: Bool { (kind == .presenceUpdate || kind == .guildMemberAdd) && audience == .everyone }

    /// The answer to `StreamSubscriber.takesSummaries` of those who get it; nil if that makes no difference.
    var isForSummaryTakers: Bool? { isSummarized ? false : kind == .guildMembersRefresh ? true : nil }

    /// Bytes that holding on to the event costs, for the bounds of rings and buffers.
    public var cost: Int { body.count + excluded.count * 8 + 96 }
}

extension StreamEvent: Equatable {
    /// Whether the two say the same, at the same place of the same stream.
    public static func == (one: StreamEvent, other: StreamEvent) -> Bool {
        one === other
            || one.position == other.position && one.kind == other.kind && one.body == other.body
                && one.audience == other.audience && one.intents == other.intents && one.subject == other.subject
                && one.control == other.control && one.mark == other.mark && one.mentioned == other.mentioned
                && one.excluded == other.excluded && one.isSummarized == other.isSummarized
    }
}
