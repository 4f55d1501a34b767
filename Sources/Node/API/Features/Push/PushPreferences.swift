import FluxCore
import FluxStore

/// A person's notification settings for one guild, or for DMs, as they bear on push.
struct PushPreferences {
    /// Values of `message_notifications`.
    private static let (nothing, inherited) = (2, 3)

    let settings: JSON

    /// Whether the person wants a push. A mute at any level holds; of the other settings the nearest decides.
    /// - Parameter channels: the channel, then its parents.
    func allows(_ calling: PushSubscriptions.Calling, in channels: [ChannelID], at now: Timestamp) -> Bool {
        guard settings["mobile_push"]?.boolValue != false else { return false }
        let overrides = settings["channel_overrides"]?.arrayValue ?? []
        let levels =
            channels.compactMap { id in overrides.first { $0["channel_id"]?.snowflakeValue == id } } + [settings]
        if levels.contains(where: { Self.isMuted($0, at: now) }) { return false }
        let chosen = levels.compactMap { $0["message_notifications"]?.intValue }.first { $0 != Self.inherited }
        guard chosen != Self.nothing else { return false }
        return switch calling {
        case .person: true
        case .role: settings["suppress_roles"]?.boolValue != true
        case .everyone: settings["suppress_everyone"]?.boolValue != true
        }
    }

    private static func isMuted(_ level: JSON, at now: Timestamp) -> Bool {
        if let end = level["mute_config"]?["end_time"]?.stringValue.flatMap({ Timestamp(iso8601: $0) }), end <= now {
            return false
        }
        return level["muted"]?.boolValue == true
    }
}
