import FluxCore
import FluxStore

/// The body of op 102 (protocol 10.7).
public struct WatchRequest: Sendable, Equatable {
    private static let nonceLimit = 32

    let channels: [ChannelID]
    let nonce: String?

    /// Nil if it is malformed or beyond a limit.
    init?(_ body: JSON) {
        guard let channels = body["channels"].flatMap(Self.channels) else { return nil }
        self.channels = channels
        nonce = body["nonce"]?.stringValue
        guard nonce.map({ $0.utf8.count <= Self.nonceLimit }) ?? body["nonce"]?.isNull ?? true else { return nil }
    }

    /// Reads a list of channels to watch; nil if it is malformed or too long.
    public static func channels(_ list: JSON) -> [ChannelID]? {
        guard let values = list.arrayValue, values.count <= WatchList.limit else { return nil }
        let channels = values.compactMap(\.snowflakeValue)
        return channels.count == values.count ? channels : nil
    }
}

/// A session's part in watching channels. The decisions are `WatchRouter`'s.
extension Session {
    /// Answers op 102. Nothing may precede READY, so until then the last request waits.
    func watch(_ request: WatchRequest) {
        guard let watchList else { return }
        if life.isOpening {
            earlyWatch = request
        } else {
            dispatch(loop.registry.watching.watch(request.channels, nonce: request.nonce, for: watchList))
        }
    }

    /// Takes the person's notification settings from their part of READY.
    func readNotificationSettings(in opening: UserOpening) {
        guard let watchList else { return }
        let section = opening.sections.first { $0.name == PersonalTable.guildSettings.name }
        for entry in section.flatMap({ try? JSON.parse($0.json) })?.elements("entries") ?? [] {
            loop.registry.watching.setNotifications(entry, for: watchList)
        }
    }
}
