import FluxCore

/// The writes of a guild's screening, join requests and onboarding, through the lane of its slot.
extension Statement {
    package static func putNewMemberSettings(_ settings: NewMemberSettings, of guildID: GuildID) -> Statement {
        Statement(Queries.putSettings, [.id(guildID), .json(settings.json.encoded())])
    }

    /// No member of the guild is pending any more.
    package static func clearPending(in guildID: GuildID) -> Statement {
        Statement(Queries.clearPending, [.id(guildID)])
    }

    package static func putOnboardingResponses(_ ids: [Snowflake], of userID: UserID, in guildID: GuildID) -> Statement
    {
        Statement(Queries.putResponses, [.id(guildID), .id(userID), .ids(ids)])
    }

    /// Stores a request in the place of its applicant's earlier one, unless the account has been deleted meanwhile.
    package static func putJoinRequest(_ request: GuildJoinRequest) -> Statement {
        Statement(
            Queries.putRequest,
            [
                .id(request.id), .id(request.guildID), .id(request.userID), .text(request.status.rawValue),
                .json(JSON.array(request.responses).encoded()), .id(request.reviewerID),
                .timestamp(request.reviewedAt), .text(request.rejectionReason),
            ])
    }

    package static func deleteJoinRequest(_ id: Snowflake) -> Statement { Statement(Queries.deleteRequest, [.id(id)]) }

    private enum Queries {
        static let putSettings = PreparedQuery(
            "newMembers.putSettings",
            """
            INSERT INTO new_member_settings (guild_id, body) VALUES ($1, $2) ON CONFLICT (guild_id) DO UPDATE SET body = $2
            """, [.int8, .json])

        static let clearPending = PreparedQuery(
            "newMembers.clearPending", "UPDATE members SET pending = false WHERE guild_id = $1 AND pending", [.int8])

        static let putResponses = PreparedQuery(
            "newMembers.putResponses",
            """
            INSERT INTO onboarding_responses (guild_id, user_id, option_ids) VALUES ($1, $2, $3)
            ON CONFLICT (guild_id, user_id) DO UPDATE SET option_ids = $3
            """, [.int8, .int8, .int8Array])

        static let putRequest = PreparedQuery(
            "newMembers.putRequest",
            """
            INSERT INTO join_requests (id, guild_id, user_id, status, responses, reviewer_id, reviewed_at, rejection_reason)
            SELECT $1, $2, $3, $4, $5, $6, $7, $8 FROM users WHERE id = $3 AND NOT is_deleted_person(is_bot, username)
            ON CONFLICT (user_id, guild_id) DO UPDATE SET id = $1, status = $4, responses = $5, reviewer_id = $6,
                reviewed_at = $7, rejection_reason = $8
            """, [.int8, .int8, .int8, .text, .json, .int8, .timestamptz, .text])

        static let deleteRequest = PreparedQuery(
            "newMembers.deleteRequest", "DELETE FROM join_requests WHERE id = $1", [.int8])
    }
}
