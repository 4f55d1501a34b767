import FluxCore

/// The server mute and deafen with which somebody left a guild. They apply again when that person comes back.
public struct AbsentMute: Sendable, Equatable {
    public var mute: Bool
    public var deaf: Bool
    public var leftAt: Timestamp

    public init(mute: Bool, deaf: Bool, leftAt: Timestamp) {
        self.mute = mute
        self.deaf = deaf
        self.leftAt = leftAt
    }
}

extension Statement {
    /// Stores the mute of somebody who leaves, or with nil forgets it.
    public static func setAbsentMute(_ mute: AbsentMute?, of userID: UserID, guildID: GuildID) -> Statement {
        guard let mute else { return Statement(deleteAbsentMute, [.id(guildID), .id(userID)]) }
        return Statement(
            putAbsentMute, [.id(guildID), .id(userID), .timestamp(mute.leftAt), .bool(mute.mute), .bool(mute.deaf)])
    }

    private static let putAbsentMute = PreparedQuery(
        "absentMutes.put",
        """
        INSERT INTO absent_mutes (guild_id, user_id, left_at, mute, deaf) VALUES ($1, $2, $3, $4, $5)
        ON CONFLICT (guild_id, user_id) DO UPDATE SET left_at = $3, mute = $4, deaf = $5
        """, [.int8, .int8, .timestamptz, .bool, .bool])

    private static let deleteAbsentMute = PreparedQuery(
        "absentMutes.delete", "DELETE FROM absent_mutes WHERE guild_id = $1 AND user_id = $2", [.int8, .int8])
}
