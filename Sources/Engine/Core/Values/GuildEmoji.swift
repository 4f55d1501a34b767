/// A custom emoji of a guild (protocol 6.5). Its picture is served under its id.
public struct GuildEmoji: Sendable, Equatable {
    public var id: EmojiID
    public var guildID: GuildID
    /// Letters, digits and underscores (`Emoji.isName`).
    public var name: String
    public var animated: Bool
    /// Who made it.
    public var creatorID: UserID?
    /// The roles that may use it; empty for all members.
    public var roles: [RoleID] = []

    public init(
        id: EmojiID, guildID: GuildID, name: String, animated: Bool = false, creatorID: UserID? = nil
    ) {
        self.id = id
        self.guildID = guildID
        self.name = name
        self.animated = animated
        self.creatorID = creatorID
    }

    /// Whether a member with these roles may use it. As on Discord, no permission makes up for a role.
    public func isUsable(with held: [RoleID]) -> Bool {
        roles.isEmpty || roles.contains { $0 == guildID || held.contains($0) }
    }

    /// Writes the emoji object, with its maker where they are known.
    public func write(to writer: inout JSONWriter, creator: User? = nil) {
        writer.beginObject()
        writer.field("id", id)
        writer.field("name", name)
        writer.field("roles", roles)
        writer.field("require_colons", true)
        writer.field("managed", false)
        writer.field("animated", animated)
        writer.field("available", true)
        writer.field("user", ifKnown: creator)
        writer.endObject()
    }
}

extension BodyReader {
    /// The `name` of a custom emoji.
    public mutating func emojiName(isRequired: Bool) -> String? {
        let field = string("name", length: 2...32)
        guard let name = isRequired ? require("name", field) : field.value else { return nil }
        if !Emoji.isName(name) {
            refuse("name", code: "BASE_TYPE_INVALID", message: "Use letters, digits and underscores.")
        }
        return name
    }
}
