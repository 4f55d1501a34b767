import FluxCore
import FluxStore

/// A person's notification settings for one guild, or for DMs, as they bear on push.
struct PushPreferences {
    /// Values of `message_notifications`.
    private static let (all, nothing, inherited) = (0, 2, 3)

    let settings: JSON

    /// Whether the person wants any push. A mute at any level holds; of the other settings the nearest decides.
    /// - Parameter channels: the channel, then its parents.
    func allowsPush(in channels: [ChannelID], at now: Timestamp) -> Bool {
        settings["mobile_push"]?.boolValue != false && !isMuted(channels, at: now)
            && choice(in: channels) != Self.nothing
    }

    /// The wanted messages of a guild's channel in which pushes are allowed.
    /// - Parameter followsThread: nil outside threads.
    func filter(in channels: [ChannelID], followsThread: Bool?, defaultsToAll: Bool) -> PushFilter {
        var filter = PushFilter.user
        if settings["suppress_roles"]?.boolValue != true { filter.insert(.roles) }
        if settings["suppress_everyone"]?.boolValue != true { filter.insert(.everyone) }
        let wantsAll = choice(in: channels).map { $0 == Self.all } ?? followsThread ?? defaultsToAll
        if wantsAll, followsThread != false { filter.insert(.all) }
        return filter
    }

    /// Whether a channel is muted at any level.
    /// - Parameter channels: the channel, then its parents.
    func isMuted(_ channels: [ChannelID], at now: Timestamp) -> Bool {
        levels(of: channels).contains { Self.isMuted($0, at: now) }
    }

    private func choice(in channels: [ChannelID]) -> Int? {
        levels(of: channels).compactMap { $0["message_notifications"]?.intValue }.first { $0 != Self.inherited }
    }

    private func levels(of channels: [ChannelID]) -> [JSON] {
        let overrides = settings["channel_overrides"]?.arrayValue ?? []
        return channels.compactMap { id in overrides.first { $0["channel_id"]?.snowflakeValue == id } } + [settings]
    }

    private static func isMuted(_ level: JSON, at now: Timestamp) -> Bool {
        if let end = level["mute_config"]?["end_time"]?.stringValue.flatMap({ Timestamp(iso8601: $0) }), end <= now {
            return false
        }
        return level["muted"]?.boolValue == true
    }
}

extension PendingPush {
    /// The messages that its person wants now.
    func filter(at now: Timestamp) -> PushFilter {
        let preferences = PushPreferences(settings: settings)
        guard preferences.allowsPush(in: channels, at: now) else { return [] }
        guard guild != nil else { return .all }
        return preferences.filter(in: channels, followsThread: followsThread, defaultsToAll: defaultsToAll)
    }
}
