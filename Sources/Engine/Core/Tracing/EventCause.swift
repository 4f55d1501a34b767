/// The plugin whose request has led to an event. It never leaves its node, which also runs the guild's plugins.
package struct EventCause: Sendable, Equatable {
    package let botID: UserID
    /// How many changes by plugins have led to the event: 1 if the plugin has answered a person.
    package let depth: UInt8

    package init(botID: UserID, depth: UInt8) { (self.botID, self.depth) = (botID, depth) }

    /// For the server's late change to a bot's message, when the depth is no longer known.
    package init(unknownDepthOf botID: UserID) { self.init(botID: botID, depth: .max) }

    package var hasKnownDepth: Bool { depth != .max }

    /// That of the request which this code works for.
    package static var current: EventCause? { RequestTrace.current?.cause }

    /// A trace for work that a request has left behind, and that may outlive it.
    package var trace: RequestTrace { RequestTrace(cause: self) }
}
