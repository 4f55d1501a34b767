import FluxCore

/// Tells one browser who watches the streams that it sends or watches.
struct StreamViewers {
    /// Further viewers are only counted, so that a full stage costs each browser no more than a small room.
    private static let named = 25

    /// The last payload, by streamer.
    private var told: [UserID: JSON] = [:]

    /// The bodies of the payloads for those of these feeds that are screens with other viewers than at the last call.
    mutating func changes(in feeds: [Feed]) -> [JSON] {
        let former = exchange(&told, with: [:])
        for feed in feeds where feed.track.source == .screen {
            guard let streamer = feed.track.user else { continue }
            let viewers = feed.outlets.prefix(Self.named).map { JSON($0.receiver) }
            told[streamer] = [
                "user_id": JSON(streamer), "count": JSON(feed.outlets.count), "viewer_ids": .array(viewers),
            ]
        }
        return told.filter { former[$0.key] != $0.value }.map(\.value)
    }
}
