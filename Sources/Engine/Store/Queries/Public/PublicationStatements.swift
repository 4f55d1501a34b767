import FluxCore

extension Statement {
    /// Publishes a channel or changes the terms; nil unpublishes it.
    package static func setPublication(_ publication: Publication?, of channelID: ChannelID) -> Statement {
        guard let publication else { return Statement(deletePublication, [.id(channelID)]) }
        return Statement(
            putPublication,
            [
                .id(channelID), .timestamp(publication.publishedAt), .bool(publication.includesPast),
                .secret(publication.inviteCode, in: .publishedInvite),
            ])
    }

    /// Turns the operator's setting on.
    package static let allowPublicPages = StoredSettings.statement(PublicContent.switchKey, to: .init(value: "on"))

    // Ids may run ahead of the clock, so the past ends at the newest id. The lane has written everything earlier by now.
    private static let putPublication = PreparedQuery(
        "publications.put",
        """
        INSERT INTO publications
        SELECT id, guild_id, greatest(0, (SELECT max(id) FROM messages WHERE channel_id = $1),
            (SELECT max(id) FROM posts WHERE forum_id = $1)), $2, $3, $4
        FROM channels WHERE id = $1
        ON CONFLICT (channel_id) DO UPDATE SET includes_past = $3, invite_code = $4
        """, [.int8, .timestamptz, .bool, .text])

    private static let deletePublication = PreparedQuery(
        "publications.delete", "DELETE FROM publications WHERE channel_id = $1", [.int8])
}
