import FluxCluster
import FluxCore

/// The places of one guild in which a person wants to be notified of all messages (protocol 5.2).
///
/// It errs towards sending, and the client has the last word: a mute that ends by itself does not count here.
package struct NotificationRule: WireStruct, Equatable {
    /// The channels, categories and the guild itself whose setting is "all messages".
    let all: [Snowflake]
    /// Those with another setting of their own.
    private let fewer: Set<Snowflake>
    private let muted: Set<Snowflake>

    /// Reads an entry of `user_guild_settings`. Nil if it asks for all messages nowhere, as most do.
    package init?(_ settings: JSON) {
        var (all, fewer, muted) = (Set<Snowflake>(), Set<Snowflake>(), Set<Snowflake>())
        func read(_ entry: JSON, of place: Snowflake?) {
            guard let place else { return }
            if entry["muted"] == true, entry["mute_config"]?["end_time"]?.stringValue == nil { muted.insert(place) }
            switch entry["message_notifications"]?.intValue {
            case 0: all.insert(place)
            case 1, 2: fewer.insert(place)
            default: break
            }
        }
        read(settings, of: settings["guild_id"]?.snowflakeValue)
        for entry in settings["channel_overrides"]?.arrayValue ?? [] {
            read(entry, of: entry["channel_id"]?.snowflakeValue)
        }
        guard !all.isEmpty else { return nil }
        (self.all, self.fewer, self.muted) = (all.sorted(), fewer.subtracting(all), muted)
    }

    /// Whether a message notifies, given that one of its places is in `all` or may be.
    /// - Parameter places: its channel and what is above that, nearest first; nil for a category that is not known.
    func notifies(in places: [Snowflake?]) -> Bool {
        guard !places.contains(where: { $0.map(muted.contains) == true }) else { return false }
        for place in places {
            guard let place else { return true }
            if fewer.contains(place) { return false }
            if all.contains(place) { return true }
        }
        return false
    }
}
