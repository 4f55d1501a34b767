import FluxCore

/// The data about a person that an opening session needs and their actor does not hold.
public struct ReadyParts: Sendable {
    /// The open ones.
    public var directMessages: [DirectMessage]
    /// The actor adds these.
    public var readStates: [StoredReadState]
    /// The pending outbox entries, in id order, at most `Outbox.pageLimit`.
    public var outbox: [OutboxEntry]
    /// See `ListVersions`.
    package var listVersions: [UInt8]?

    public init(
        directMessages: [DirectMessage] = [], readStates: [StoredReadState] = [], outbox: [OutboxEntry] = []
    ) {
        self.directMessages = directMessages
        self.readStates = readStates
        self.outbox = outbox
    }
}
