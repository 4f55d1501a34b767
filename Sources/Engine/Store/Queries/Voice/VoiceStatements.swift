import FluxCore

/// The writes of voice states and live stages, through the lane of their guild or DM.
extension Statement {
    /// Stores a voice state, new or changed.
    public static func putVoiceState(_ body: JSON, of userID: UserID, in hostID: Snowflake, isGuild: Bool) -> Statement
    {
        Statement(Queries.putState, [.id(hostID), .id(userID), .bool(isGuild), .json(body.encoded())])
    }

    /// Deletes voice states.
    public static func deleteVoiceStates(of userIDs: [UserID], in hostID: Snowflake) -> Statement {
        Statement(Queries.deleteStates, [.id(hostID), .ids(userIDs)])
    }

    /// Stores a live stage, new or changed.
    public static func putStage(_ stage: StageInstance) -> Statement {
        Statement(
            Queries.putStage,
            [.id(stage.guildID), .id(stage.channelID), .id(stage.id), .text(stage.topic), .id(stage.eventID)])
    }

    /// Deletes a live stage.
    public static func deleteStage(_ stage: StageInstance) -> Statement {
        Statement(Queries.deleteStage, [.id(stage.guildID), .id(stage.channelID)])
    }

    private enum Queries {
        static let putState = PreparedQuery(
            "voice.put",
            """
            INSERT INTO voice_states (host_id, user_id, is_guild, body) VALUES ($1, $2, $3, $4)
            ON CONFLICT (host_id, user_id) DO UPDATE SET body = $4
            """, [.int8, .int8, .bool, .json])
        static let deleteStates = PreparedQuery(
            "voice.delete", "DELETE FROM voice_states WHERE host_id = $1 AND user_id = ANY($2)", [.int8, .int8Array])
        static let putStage = PreparedQuery(
            "stages.put",
            """
            INSERT INTO stage_instances (guild_id, channel_id, id, topic, event_id) VALUES ($1, $2, $3, $4, $5)
            ON CONFLICT (guild_id, channel_id) DO UPDATE SET id = $3, topic = $4, event_id = $5
            """, [.int8, .int8, .int8, .text, .int8])
        static let deleteStage = PreparedQuery(
            "stages.delete", "DELETE FROM stage_instances WHERE guild_id = $1 AND channel_id = $2", [.int8, .int8])
    }
}
