import FluxCore

/// The writes of a guild's rules and safety settings, through the lane of its slot.
extension Statement {
    /// Stores a rule, new or changed.
    public static func putRule(_ rule: ModerationRule) -> Statement {
        Statement(Queries.putRule, [.id(rule.guildID), .id(rule.id), .json(rule.json.encoded())])
    }

    /// Deletes a rule.
    public static func deleteRule(_ rule: ModerationRule) -> Statement {
        Statement(Queries.deleteRule, [.id(rule.guildID), .id(rule.id)])
    }

    /// Stores the limits for new members, and the lockdown.
    public static func putSafety(_ safety: GuildSafety, of guildID: GuildID) -> Statement {
        Statement(Queries.putSafety, [.id(guildID), .json(safety.json.encoded())])
    }

    private enum Queries {
        static let putRule = PreparedQuery(
            "safety.putRule",
            "INSERT INTO moderation_rules (guild_id, id, body) VALUES ($1, $2, $3) ON CONFLICT (guild_id, id) DO UPDATE SET body = $3",
            [.int8, .int8, .json])

        static let deleteRule = PreparedQuery(
            "safety.deleteRule", "DELETE FROM moderation_rules WHERE guild_id = $1 AND id = $2", [.int8, .int8])

        static let putSafety = PreparedQuery(
            "safety.put",
            "INSERT INTO guild_safety (guild_id, body) VALUES ($1, $2) ON CONFLICT (guild_id) DO UPDATE SET body = $2",
            [.int8, .json])
    }
}
