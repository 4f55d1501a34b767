import FluxCluster
import FluxCore

/// The state that a User actor leaves to its successor.
package struct UserHandoverState: WireField, Equatable {
    /// One of the user's sessions.
    package struct Session: WireStruct, Equatable {
        var session: SessionKey
        var presence: SessionPresence
        var isAbsent: Bool
        /// Where it lives, once it has left the node that its id names.
        var home: SessionHome?

        init(session: SessionKey, presence: SessionPresence, isAbsent: Bool, home: SessionHome? = nil) {
            self.session = session
            self.presence = presence
            self.isAbsent = isAbsent
            self.home = home
        }
    }

    package var userID: UserID
    /// The last event of the stream; every relay that followed it has applied it.
    package var position: StreamPosition
    /// The version that the relays have been shown by then, in the form of `UserActor.version`.
    package var version: UInt64
    var sessions: [Session]
    /// How far each of the user's conversations was shown.
    package var conversations: [ChannelID: DirectHead]
    /// The friends who were shown online; nil if that is not known.
    var friends: [MemberPresence]?
    /// The guilds that the sessions were told of; nil if that is not known.
    var guildIDs: [GuildID]?

    package init(
        userID: UserID, position: StreamPosition, version: UInt64, sessions: [Session],
        conversations: [ChannelID: DirectHead] = [:]
    ) {
        self.userID = userID
        self.position = position
        self.version = version
        self.sessions = sessions
        self.conversations = conversations
    }

    package func encode(to writer: inout WireWriter) {
        writer.record { fields in
            fields.value(userID)
            fields.value(position)
            fields.unsigned(version)
            fields.list(sessions)
            fields.list(conversations.keys.sorted())
            for channelID in conversations.keys.sorted() { fields.optional(conversations[channelID]) }
            fields.bool(friends != nil)
            if let friends { fields.list(friends) }
            fields.bool(guildIDs != nil)
            if let guildIDs { fields.list(guildIDs) }
        }
    }

    package init(from reader: inout WireReader) throws(WireError) {
        self = try reader.record { fields throws(WireError) in
            var memory = UserHandoverState(
                userID: try fields.value(), position: try fields.value(), version: try fields.unsigned(),
                sessions: try fields.list())
            for channelID in try fields.list(of: ChannelID.self) {
                memory.conversations[channelID] = try fields.optional()
            }
            if try fields.bool() { memory.friends = try fields.list(of: MemberPresence.self) }
            if try fields.bool() { memory.guildIDs = try fields.list(of: GuildID.self) }
            return memory
        }
    }
}
