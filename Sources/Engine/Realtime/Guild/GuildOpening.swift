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
    /// The guild's channels and threads in which the member has a read state.
    var readChannels: [ChannelID] = []
}

extension GuildOpeningRequest: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.value(userID)
        writer.value(node)
        writer.signed(largeThreshold)
        writer.bool(wantsPresences)
        writer.bool(hasLazyMembers)
        writer.list(readChannels)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(
            userID: try reader.value(), node: try reader.value(), largeThreshold: try reader.signed(),
            wantsPresences: try reader.bool())
        hasLazyMembers = try reader.bool()
        readChannels = try reader.list()
    }
}

/// The guild as a member sees it, at a point of its stream.
struct GuildOpening {
    var position: StreamPosition
    var visibility: ChannelVisibility
    /// The `d` of GUILD_CREATE, without `unavailable`.
    var body: [UInt8]
    var mentions = GuildMentions()
    /// Whether the online members were left out, as the session wished.
    var hasLazyMembers = false
    /// The member's roles.
    var roles: [RoleID] = []
    /// The threads among the request's `readChannels` that the member sees.
    var readThreads: Set<ChannelID> = []

    /// Whether READY may show the member's read state of a channel or thread.
    func showsReadState(of id: ChannelID) -> Bool { visibility.contains(id) || readThreads.contains(id) }
}

extension GuildOpening: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.value(position)
        writer.visibility(visibility)
        writer.byteArray(body)
        writer.value(mentions)
        writer.bool(hasLazyMembers)
        writer.list(roles)
        writer.list(Array(readThreads))
    }

    init(from reader: inout WireReader) throws(WireError) {
        let position = try reader.value(StreamPosition.self)
        let visibility = try reader.visibility()
        self.init(position: position, visibility: visibility, body: try reader.byteArray())
        mentions = try reader.value()
        hasLazyMembers = try reader.bool()
        roles = try reader.list()
        readThreads = Set(try reader.list(of: ChannelID.self))
    }
}

/// Where in a guild somebody was notified since a member came: only there it has to be counted how often the member was.
package struct GuildMentions: Equatable {
    /// Below every id that was given since.
    package var since = MessageID(0)
    package var channels: [ChannelID] = []
    /// The heads of those in which the member's count may have changed lately.
    package var recent: [ChannelHead] = []
    /// Whether the owner began less than `WatchOpening.freshness` ago. `recent` then lacks the deletions under the one before.
    package var isOwnerNew = false
    /// The heads of the channels whose last message may be deleted.
    package var deletedTails: [ChannelHead] = []
}

extension GuildMentions: WireCodable {
    package func encode(to writer: inout WireWriter) {
        writer.record { writer in
            writer.value(since)
            writer.list(channels)
            writer.list(recent)
            writer.bool(isOwnerNew)
            writer.list(deletedTails)
        }
    }

    package init(from reader: inout WireReader) throws(WireError) {
        self = try reader.record { fields throws(WireError) in
            GuildMentions(
                since: try fields.value(), channels: try fields.list(),
                recent: try fields.list(of: ChannelHead.self),
                isOwnerNew: try fields.bool(),
                deletedTails: try fields.list(of: ChannelHead.self))
        }
    }
}

/// A session of a member listens to the guild's stream from now on, or no longer.
struct GuildWatch: Equatable {
    var userID: UserID
    /// Where the session lives, or lived.
    var node: NodeID
}

extension GuildWatch: WireCodable {
    func encode(to writer: inout WireWriter) {
        writer.value(userID)
        writer.value(node)
    }

    init(from reader: inout WireReader) throws(WireError) {
        self.init(userID: try reader.value(), node: try reader.value())
    }
}

/// A user's presence, as others see it from now on.
struct MemberPresence: WireCodable, Equatable {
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
