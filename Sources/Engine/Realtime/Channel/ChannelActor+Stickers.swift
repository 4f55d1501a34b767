import FluxCore
import FluxStore

/// The stickers of a send. Those of the channel's guild are in memory; those of the sender's other guilds are read from Postgres.
extension ChannelActor {
    /// Nil where some have to be looked up.
    func stickersAtHand(_ ids: [Snowflake]) -> [Sticker.Item]? {
        let own = ids.compactMap { conversation.sticker($0)?.item }
        return own.count == ids.count ? own : nil
    }

    /// - Throws: `.invalidSticker` if one is of none of the user's guilds.
    func lookUpStickers(_ ids: [Snowflake], of userID: UserID) async throws -> [Sticker.Item] {
        let found = try await services.stickers.find(ids, of: userID)
        return try ids.map { id in
            guard let sticker = found.first(where: { $0.id == id }) else { throw APIError.invalidSticker }
            return sticker.item
        }
    }

    func requirePermission(forStickers ids: [Snowflake], _ permissions: Permissions) throws(APIError) {
        guard permissions.contains(.useExternalStickers) || stickersAtHand(ids) != nil else { throw .stickerNotAllowed }
    }
}
