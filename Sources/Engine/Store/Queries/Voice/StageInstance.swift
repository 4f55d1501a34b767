import FluxCore

/// A live stage.
public struct StageInstance: Sendable, Equatable {
    public var id: Snowflake
    public var guildID: GuildID
    public var channelID: ChannelID
    public var topic: String
    /// The scheduled event that it was opened for.
    public var eventID: Snowflake?

    public init(id: Snowflake, guildID: GuildID, channelID: ChannelID, topic: String) {
        self.id = id
        self.guildID = guildID
        self.channelID = channelID
        self.topic = topic
    }

    static let columns = "id, guild_id, channel_id, topic, event_id"

    init(_ row: Row) throws(StoreError) {
        self.init(id: try row.id(0), guildID: try row.id(1), channelID: try row.id(2), topic: try row.text(3))
        eventID = try row.optionalID(4)
    }
}
