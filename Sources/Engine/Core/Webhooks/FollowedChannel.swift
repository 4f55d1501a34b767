/// The announcement channel that a follower webhook copies messages from.
public struct FollowedChannel: Sendable, Equatable {
    public var id: ChannelID
    public var name: String
    public var guildID: GuildID
    public var guildName: String
    /// Image hash.
    public var guildIcon: String?

    public init(id: ChannelID, name: String, guildID: GuildID, guildName: String, guildIcon: String?) {
        self.id = id
        self.name = name
        self.guildID = guildID
        self.guildName = guildName
        self.guildIcon = guildIcon
    }

    /// The name and picture of a new follower: "Guild #channel" and the guild's icon.
    package var face: WebhookProfile {
        let title = "\(guildName) #\(name)".unicodeScalars.prefix(Webhook.nameLength.upperBound)
        return WebhookProfile(name: String(String.UnicodeScalarView(title)), avatar: guildIcon)
    }

    func writeFields(to writer: inout JSONWriter) {
        writer.field(
            "source_guild",
            ["id": JSON(guildID), "name": .string(guildName), "icon": guildIcon.map(JSON.string) ?? .null] as JSON)
        writer.field("source_channel", ["id": JSON(id), "name": .string(name)] as JSON)
    }
}
