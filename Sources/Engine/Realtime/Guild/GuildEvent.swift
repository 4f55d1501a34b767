import FluxCore

/// Something that the guild's stream carries next: an event with its body encoded once, or a control, or both.
package struct GuildEvent: Sendable, Equatable {
    package var kind: EventKind
    /// The event's `d`; empty where only the control counts.
    package var body: [UInt8]
    package var audience: Audience
    /// Those of the audience `everyone` who do not get it.
    package var excluded: [UserID] = []
    /// Gets the event whatever they asked for (protocol 7.8); nil if there is nobody such.
    package var subject: UserID?
    package var control: StreamControl?
    /// As `StreamEvent.isSummarized`.
    package var isSummarized = false

    init(
        _ kind: EventKind, body: [UInt8], audience: Audience = .everyone, subject: UserID? = nil,
        control: StreamControl? = nil
    ) {
        self.kind = kind
        self.body = body
        self.audience = audience
        self.subject = subject
        self.control = control
    }

    /// An event whose body `write` writes.
    init(_ kind: EventKind, audience: Audience = .everyone, subject: UserID? = nil, write: (inout JSONWriter) -> Void) {
        self.init(kind, body: JSONWriter.encode(write), audience: audience, subject: subject)
    }

    static func object(_ kind: EventKind, audience: Audience = .everyone, fields: (inout JSONWriter) -> Void) -> Self {
        GuildEvent(kind, audience: audience) { $0.object(fields) }
    }

    /// Members see other channels from here on.
    static func access(_ changes: [AccessChange]) -> GuildEvent {
        GuildEvent(.channelUpdate, body: [], audience: .nobody, control: .access(changes))
    }
}
