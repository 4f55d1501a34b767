import FluxCluster
import FluxCommands
import FluxCore

/// A session of a member asks for the guild: its events are wanted from here on.
struct GuildOpeningRequest: Equatable {
    var userID: UserID
    /// Where the session lives.
    var node: NodeID
    /// Up to how many members the answer lists all of them.
    var largeThreshold: Int
    var wantsPresences: Bool
    var hasLazyMembers = false
}

extension GuildOpeningRequest: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.value(userID)
        writer.value(node)
        writer.signed(largeThreshold)
        writer.bool(wantsPresences)
        writer.bool(hasLazyMembers)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(
            userID: try reader.value(), node: try reader.value(), largeThreshold: try reader.signed(),
            wantsPresences: try reader.bool())
        hasLazyMembers = try reader.bool()
    }
}

/// The guild as a member sees it, at a point of its stream.
package struct GuildOpening {
    var position: StreamPosition
    var visibility: ChannelVisibility
    /// The `d` of GUILD_CREATE, without `unavailable`.
    var body: [UInt8]
    var mentions = GuildMentions()
    /// Whether the online members were left out, as the session wished.
    var hasLazyMembers = false
    /// The member's roles.
    var roles: [RoleID] = []
    /// The private threads in memory that the member sees.
    var readThreads: Set<ChannelID> = []
    /// Those of its batch, which sends them once for all its openings.
    package var heads: GuildHeads?

    /// Whether READY may show the member's read state of a channel or thread.
    func showsReadState(of id: ChannelID) -> Bool { visibility.contains(id) || readThreads.contains(id) }
}

extension GuildOpening: WireCodable {
    package func encode(to writer: inout WireWriter) {
        writer.value(position)
        writer.visibility(visibility)
        writer.byteArray(body)
        writer.value(mentions)
        writer.bool(hasLazyMembers)
        writer.list(roles)
        writer.list(Array(readThreads))
    }

    package init(from reader: inout WireReader) throws(WireError) {
        let position = try reader.value(StreamPosition.self)
        let visibility = try reader.visibility()
        self.init(position: position, visibility: visibility, body: try reader.byteArray())
        mentions = try reader.value()
        hasLazyMembers = try reader.bool()
        roles = try reader.list()
        readThreads = Set(try reader.list(of: ChannelID.self))
    }
}

/// What a member's badges depend on, besides `GuildHeads`.
package struct GuildMentions: Equatable {
    /// Below the ids of all messages since the member joined.
    package var since = MessageID(0)
    /// The active threads that the member has joined.
    package var channels: [ChannelID] = []
    /// The heads of the channels in which Postgres may lack a change of the member's count or mark.
    package var recent: [ChannelHead] = []
    /// The heads of the channels whose last message may be deleted.
    package var deletedTails: [ChannelHead] = []
}

extension GuildMentions: WireCodable {
    package func encode(to writer: inout WireWriter) {
        writer.record { writer in
            writer.value(since)
            writer.list(channels)
            writer.list(recent)
            writer.bool(false)  // Reserved.
            writer.list(deletedTails)
        }
    }

    package init(from reader: inout WireReader) throws(WireError) {
        self = try reader.record { fields throws(WireError) in
            var mentions = GuildMentions(
                since: try fields.value(), channels: try fields.list(), recent: try fields.list())
            _ = try fields.bool()
            mentions.deletedTails = try fields.list()
            return mentions
        }
    }
}

/// A session of a member listens to the guild's stream from now on, or no longer.
struct GuildWatch: WireStruct, Equatable {
    var userID: UserID
    /// Where the session lives, or lived.
    var node: NodeID
}

/// A user's presence, as others see it from now on.
struct MemberPresence: WireField, Equatable {
    var presence: Presence

    init(_ presence: Presence) { self.presence = presence }

    func encode(to writer: inout WireWriter) {
        writer.value(presence.userID)
        writer.string(presence.status.rawValue)
        writer.value(presence.activities)
        writer.value(presence.clientStatus)
    }

    init(from reader: inout WireReader) throws(WireError) {
        let userID = try reader.value(UserID.self)
        guard let status = PresenceStatus(rawValue: try reader.string()) else { throw .malformed("no such status") }
        self.init(
            Presence(
                userID: userID, status: status, activities: try reader.value(), clientStatus: try reader.value()))
    }
}
