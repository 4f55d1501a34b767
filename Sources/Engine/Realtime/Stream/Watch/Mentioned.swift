import FluxCluster
import FluxCommands
import FluxCore

/// The people whom a message's event concerns although they do not watch its channel (protocol 10.7).
///
/// Of a new or retracted message: its author and its mentions. Of a deletion: those whom its messages mentioned when they were sent.
package struct Mentioned: Sendable, Equatable {
    package var author: UserID?
    package var users: [UserID]
    package var roles: [RoleID]
    package var everyone: Bool
    /// The category above a new message's channel, or its guild if there is none. Nil if it is not known.
    package var category: Snowflake?
    /// Whether a new message comes late and was edited meanwhile. It then counts for others than it mentions now.
    var isEdited = false
    /// Whether the guild's default is to notify of every message. All viewers get it then, and their clients apply their settings.
    var notifiesAll = false

    package init(author: UserID? = nil, users: [UserID] = [], roles: [RoleID] = [], everyone: Bool = false) {
        self.author = author
        self.users = users
        self.roles = roles
        self.everyone = everyone
    }

    package init(_ message: Message) {
        self.init(
            author: message.acksForAuthor ? message.authorID : nil, users: message.mentions,
            roles: message.mentionRoles, everyone: message.mentionEveryone)
        isEdited = message.editedAt != nil
    }

    /// Whether it mentions nobody. The author does not count.
    package var isEmpty: Bool { !everyone && users.isEmpty && roles.isEmpty }

    /// Whose count may include the message. Only Postgres knows who held its roles when it was sent.
    var whenDeleted: Mentioned { Mentioned(author: author, users: users, everyone: everyone || !roles.isEmpty) }

    func includes(_ user: UserID, roles held: [RoleID]) -> Bool {
        everyone || users.contains(user) || roles.contains(where: held.contains)
    }
}

extension Mentioned: WireCodable {
    package func encode(to writer: inout WireWriter) {
        writer.optional(author)
        writer.list(users)
        writer.list(roles)
        writer.bool(everyone)
        writer.optional(category)
        writer.bool(isEdited)
        writer.bool(notifiesAll)
    }

    package init(from reader: inout WireReader) throws(WireError) {
        self.init(
            author: try reader.optional(), users: try reader.list(), roles: try reader.list(),
            everyone: try reader.bool())
        category = try reader.optional()
        isEdited = try reader.bool()
        notifiesAll = try reader.bool()
    }
}
