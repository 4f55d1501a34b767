import FluxCluster
import FluxCore

/// A session as of the moment at which it is frozen. The dispatches of its replay ring follow.
package struct SessionState: WireRecord {
    /// Its place in one stream.
    package struct Place: WireField {
        package var key: StreamKey
        /// Everything up to here has been seen; nil while a guild's snapshot is awaited: the taker asks for it anew.
        package var position: StreamPosition?
        /// The channels that the member may view there; nil for a user's stream.
        package var visibility: ChannelVisibility?

        init(key: StreamKey, position: StreamPosition?, visibility: ChannelVisibility?) {
            (self.key, self.position, self.visibility) = (key, position, visibility)
        }

        package func encode(to writer: inout WireWriter) {
            writer.value(key)
            writer.optional(position)
            writer.bool(visibility != nil)
            if let visibility { writer.visibility(visibility) }
        }

        package init(from reader: inout WireReader) throws(WireError) {
            key = try reader.value()
            position = try reader.optional(StreamPosition.self)
            visibility = try reader.bool() ? try reader.visibility() : nil
        }
    }

    /// A send whose channel is still being looked up.
    struct UnroutedSend: WireStruct, Equatable {
        var channelID: ChannelID
        var ticket: UInt64
        var body: JSON
    }

    /// How often the session has moved before.
    var moves: UInt64
    /// The last sequence number that was given out.
    package var lastSequence: UInt64
    /// How many dispatches follow; the last one is `lastSequence`.
    var dispatchCount: UInt64
    /// Whether its User actor was told that it waits for its client.
    var countsAsOffline: Bool
    /// Guilds that READY called unavailable and that the client has not been shown since.
    var unavailableGuilds: [GuildID]
    /// The presence that the client shows for its user.
    var presence: SessionPresence
    package var places: [Place]
    /// Answers to sends that are in flight, or that wait for those before them.
    var acknowledgements: PendingAcknowledgements
    var unroutedSends: [UnroutedSend]
    /// Requests for members that have no answer yet.
    var memberRequests: [MemberRequest]
    var lazyMembers = LazyMembers()
    /// Nil for a bot.
    package var watch: WatchState?
}

extension SessionState {
    /// The state of a session without the dispatches after `sequence`, and without what only its host knows.
    init(of session: some HostedSession, after sequence: UInt64) {
        let last = session.ring.lastSequence
        self.init(
            moves: 0, lastSequence: last, dispatchCount: last - sequence, countsAsOffline: session.life.countsAsOffline,
            unavailableGuilds: Array(session.unavailableGuilds), presence: SessionPresence(), places: session.places,
            acknowledgements: PendingAcknowledgements(), unroutedSends: [], memberRequests: [],
            watch: session.watchList?.state)
    }
}

extension PendingAcknowledgements: WireField {
    func encode(to writer: inout WireWriter) {
        writer.unsigned(lastTicket)
        writer.unsigned(UInt(queues.count))
        for (channel, queue) in queues {
            writer.value(channel)
            writer.unsigned(UInt(queue.count))
            for entry in queue {
                writer.unsigned(entry.ticket)
                writer.bool(entry.answer != nil)
                if let answer = entry.answer { writer.byteArray(answer) }
            }
        }
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init()
        lastTicket = try reader.unsigned()
        for _ in 0..<(try reader.unsigned(UInt.self)) {
            let channel = try reader.value(ChannelID.self)
            for _ in 0..<(try reader.unsigned(UInt.self)) {
                let entry = Entry(
                    ticket: try reader.unsigned(), answer: try reader.bool() ? try reader.byteArray() : nil)
                guard keep(entry, of: channel), entry.ticket <= lastTicket else {
                    throw .malformed("no session has so many sends in flight")
                }
            }
        }
    }
}
