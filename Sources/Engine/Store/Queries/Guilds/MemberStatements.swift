import FluxCore

/// The writes of a guild's members, bans and invites, through the lane of the guild's slot.
extension Statement {
    /// Somebody joined. One who is a member already takes the new state; a time-out from an earlier stay is in it.
    public static func insertMember(_ member: Member) -> Statement {
        Statement(Queries.insertMember, memberParameters(member))
    }

    /// The member's whole new state.
    public static func updateMember(_ member: Member) -> Statement {
        Statement(Queries.updateMember, memberParameters(member))
    }

    /// Somebody left the guild and its threads, or was removed. Their time-out is kept for their return, until the purge cutoff passes it.
    /// - Parameter cutoff: the purge cutoff, which decides whether they joined so recently that moderators can still find them.
    public static func deleteMember(_ userID: UserID, guildID: GuildID, cutoff: Timestamp? = nil) -> Statement {
        Statement(Queries.deleteMember, [.id(guildID), .id(userID), .timestamp(cutoff)])
    }

    /// The same for several members, in one statement.
    package static func deleteMembers(_ userIDs: [UserID], guildID: GuildID, cutoff: Timestamp?) -> Statement {
        guard userIDs.count != 1 else { return deleteMember(userIDs[0], guildID: guildID, cutoff: cutoff) }
        return Statement(Queries.deleteMembers, [.id(guildID), .ids(userIDs), .timestamp(cutoff)])
    }

    /// Somebody may not enter any more. A ban that stands keeps its reason and its time.
    public static func insertBan(_ ban: Ban, by moderator: UserID?) -> Statement {
        Statement(
            Queries.insertBan,
            [
                .id(ban.guildID), .id(ban.userID), .id(moderator), .timestamp(ban.createdAt), .text(ban.reason),
                .timestamp(ban.expiresAt),
            ])
    }

    /// A ban gets another end, or with nil none.
    package static func setBanExpiry(_ time: Timestamp?, of userID: UserID, guildID: GuildID) -> Statement {
        Statement(Queries.setBanExpiry, [.id(guildID), .id(userID), .timestamp(time)])
    }

    /// A ban is lifted.
    public static func deleteBan(_ userID: UserID, guildID: GuildID) -> Statement {
        Statement(Queries.deleteBan, [.id(guildID), .id(userID)])
    }

    /// A new invite. A code that exists is a violation of `invites_pkey`.
    public static func insertInvite(_ invite: Invite) -> Statement {
        Statement(
            Queries.insertInvite,
            [
                .secret(invite.code, in: .inviteCode), .id(invite.guildID), .id(invite.channelID),
                .id(invite.inviterID),
                .int(invite.maxAge), .int(invite.maxUses), .int(invite.uses), .bool(invite.temporary),
                .timestamp(invite.createdAt), .timestamp(invite.expiresAt),
            ])
    }

    /// Counts a use, and notes the invite in the person's membership or application, which must be stored before.
    public static func useInvite(_ code: String, by userID: UserID) -> Statement {
        Statement(Queries.useInvite, [.secret(code, in: .inviteCode), .id(userID)])
    }

    /// An invite is withdrawn.
    public static func deleteInvite(_ code: String) -> Statement {
        Statement(Queries.deleteInvite, [.secret(code, in: .inviteCode)])
    }

    private static func memberParameters(_ member: Member) -> [SQLValue] {
        [
            .id(member.guildID), .id(member.userID), .ids(member.roles), .timestamp(member.joinedAt),
            .timestamp(member.timedOutUntil), .int(member.flags), .bool(member.deaf), .bool(member.mute),
            .bool(member.pending), .text(member.nick), .text(member.avatar), .text(member.banner), .text(member.bio),
        ]
    }

    private enum Queries {
        static let types: [SQLType] = [
            .int8, .int8, .int8Array, .timestamptz, .timestamptz, .int4, .bool, .bool, .bool, .text, .text, .text,
            .text,
        ]

        static let insertMember = PreparedQuery(
            "members.insert",
            """
            WITH back AS (DELETE FROM time_outs WHERE guild_id = $1 AND user_id = $2),
                reserved AS (DELETE FROM guild_reservations WHERE guild_id = $1 AND user_id = $2)
            INSERT INTO members (guild_id, user_id, roles, joined_at, timed_out_until, flags, deaf, mute, pending, nick,
                avatar, banner, bio, invite)
            VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13,
                (SELECT invite FROM join_requests WHERE guild_id = $1 AND user_id = $2 AND status IN ('STARTED', 'SUBMITTED')))
            ON CONFLICT (guild_id, user_id) DO UPDATE SET roles = excluded.roles, joined_at = excluded.joined_at,
                timed_out_until = excluded.timed_out_until, flags = excluded.flags, deaf = excluded.deaf,
                mute = excluded.mute, pending = excluded.pending, nick = excluded.nick, avatar = excluded.avatar,
                banner = excluded.banner, bio = excluded.bio
            """, types)

        static let updateMember = PreparedQuery(
            "members.update",
            """
            UPDATE members SET roles = $3, joined_at = $4, timed_out_until = $5, flags = $6, deaf = $7, mute = $8,
                pending = $9, nick = $10, avatar = $11, banner = $12, bio = $13
            WHERE guild_id = $1 AND user_id = $2
            """, types)

        static let deleteMember = PreparedQuery(
            "members.delete", deletion(of: "$2", guild: "guild_id"), [.int8, .int8, .timestamptz])

        // The sum hides the guild from the indexes. Otherwise a guild that has outgrown its statistics could be read once for each user.
        static let deleteMembers = PreparedQuery(
            "members.deleteMany", deletion(of: "ANY (\(PreparedQuery.unsized("$2")))", guild: "guild_id + 0"),
            [.int8, .int8Array, .timestamptz])

        private static func deletion(of users: String, guild: String) -> String {
            """
            WITH gone AS (DELETE FROM members WHERE \(guild) = $1 AND user_id = \(users) RETURNING user_id, joined_at, timed_out_until),
                former AS (INSERT INTO former_members (guild_id, user_id, joined_at, left_at)
                    SELECT $1, user_id, joined_at, greatest(now(), joined_at) FROM gone
                    WHERE joined_at > coalesce($3, now()) - interval '30 days'
                    ON CONFLICT (guild_id, user_id) DO UPDATE SET joined_at = excluded.joined_at, left_at = excluded.left_at),
                threads AS (DELETE FROM thread_members m
                    WHERE user_id = \(users) AND (SELECT guild_id FROM channels WHERE id = m.thread_id) = $1)
            INSERT INTO time_outs (guild_id, user_id, ends_at)
            SELECT $1, user_id, timed_out_until FROM gone WHERE timed_out_until IS NOT NULL
            ON CONFLICT (guild_id, user_id) DO UPDATE SET ends_at = excluded.ends_at
            """
        }

        static let insertBan = PreparedQuery(
            "bans.insert",
            """
            INSERT INTO bans (guild_id, user_id, banned_by, created_at, reason, expires_at, due) VALUES ($1, $2, $3, $4, $5, $6, $6)
            ON CONFLICT (guild_id, user_id) DO NOTHING
            """, [.int8, .int8, .int8, .timestamptz, .text, .timestamptz])

        static let setBanExpiry = PreparedQuery(
            "bans.setExpiry", "UPDATE bans SET expires_at = $3, due = $3 WHERE guild_id = $1 AND user_id = $2",
            [.int8, .int8, .timestamptz])

        static let deleteBan = PreparedQuery(
            "bans.delete", "DELETE FROM bans WHERE guild_id = $1 AND user_id = $2", [.int8, .int8])

        static let insertInvite = PreparedQuery(
            "invites.insert",
            """
            INSERT INTO invites (code, guild_id, channel_id, inviter_id, max_age, max_uses, uses, temporary, created_at,
                expires_at)
            VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)
            """, [.text, .int8, .int8, .int8, .int4, .int4, .int4, .bool, .timestamptz, .timestamptz])

        static let useInvite = PreparedQuery(
            "invites.use",
            """
            WITH used AS (UPDATE invites SET uses = uses + 1 WHERE code = $1 RETURNING guild_id, code),
                applied AS (UPDATE join_requests r SET invite = used.code FROM used WHERE r.guild_id = used.guild_id AND user_id = $2)
            UPDATE members m SET invite = used.code FROM used WHERE m.guild_id = used.guild_id AND user_id = $2
            """, [.text, .int8])

        static let deleteInvite = PreparedQuery(
            "invites.delete", "DELETE FROM invites WHERE code = $1", [.text])
    }
}
