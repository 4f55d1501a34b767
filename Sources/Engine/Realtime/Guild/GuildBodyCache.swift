import FluxCore

/// Parts of GUILD_CREATE that are encoded once and copied for each session, to keep reconnect storms cheap.
struct GuildBodyCache {
    /// The members of the guild object, roles included, without braces.
    private(set) var guild: [UInt8]?
    private var channels: [ChannelID: [UInt8]] = [:]
    private var presences: [UserID: [UInt8]] = [:]
    /// The channels in the order of the list.
    private(set) var channelOrder: [ChannelID]?

    mutating func forgetGuild() { guild = nil }
    mutating func forgetChannel(_ id: ChannelID) { channels[id] = nil }
    mutating func forgetPresence(_ id: UserID) { presences[id] = nil }
    mutating func forgetChannelOrder() { channelOrder = nil }

    mutating func keepGuild(_ encoded: [UInt8]) -> [UInt8] {
        guild = encoded.fitted
        return encoded
    }

    mutating func channel(_ channel: Channel) -> [UInt8] {
        if let known = channels[channel.id] { return known }
        var writer = JSONWriter()
        channel.write(to: &writer)
        channels[channel.id] = writer.bytes.fitted
        return writer.bytes
    }

    mutating func presence(of id: UserID, among all: [UserID: Presence], in guildID: GuildID) -> [UInt8]? {
        if let known = presences[id] { return known }
        guard let presence = all[id] else { return nil }
        var writer = JSONWriter()
        presence.write(to: &writer, guildID: guildID)
        presences[id] = writer.bytes.fitted
        return writer.bytes
    }

    mutating func keepChannelOrder(_ order: [ChannelID]) -> [ChannelID] {
        channelOrder = order
        return order
    }
}
