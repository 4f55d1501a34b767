import FluxCore

/// The writes that restore a deleted item, through the lane of the guild's slot.
extension Statement {
    /// Ends an item's deletion, with that of its threads. It fails if the item's purge has begun. A role must be inserted before.
    package static func takeDeletedItem(_ id: Snowflake, guildID: GuildID) -> Statement {
        Statement(RestoringQueries.take, [.id(guildID), .id(id)])
    }

    /// Forgets the kept overwrites of a restored channel or thread, except those that wait for these roles.
    package static func forgetDeletedOverwrites(in id: ChannelID, except roles: [RoleID] = []) -> Statement {
        Statement(RestoringQueries.forgetOfChannel, [.id(id), .ids(roles)])
    }

    /// Forgets the kept overwrites of one target in these channels.
    package static func forgetDeletedOverwrites(of target: Snowflake, in channels: [ChannelID]) -> Statement {
        Statement(RestoringQueries.forgetOfTarget, [.id(target), .ids(channels)])
    }

    /// Stores the overwrite that `@everyone` gets back when the roles that denied `closed` are restored.
    package static func putClosure(of everyone: Overwrite, closed: Permissions, in id: ChannelID) -> Statement {
        let bits = [everyone.allow, everyone.deny, closed].map { SQLValue.int(Int64(bitPattern: $0.rawValue)) }
        return Statement(RestoringQueries.closure, [.id(everyone.id), .id(id)] + bits)
    }

    /// A channel was restored before its category, and returns there with it.
    package static func awaitCategory(_ id: ChannelID, for channel: ChannelID, guildID: GuildID) -> Statement {
        Statement(RestoringQueries.awaitCategory, [.id(guildID), .id(id), .id(channel)])
    }

    /// A category is restored before these channels, which were deleted after it.
    package static func adoptDeletedChannels(_ ids: [ChannelID], into category: ChannelID, guildID: GuildID)
        -> Statement
    {
        Statement(RestoringQueries.adopt, [.id(guildID), .id(category), .ids(ids)])
    }

    /// Lists the holders of a restored role, whose rows `giveRestoredRole` then changes from the highest id down.
    package static func listHolders(_ holders: [UserID], ofRestored id: RoleID, guildID: GuildID) -> Statement {
        Statement(RestoringQueries.list, [.id(guildID), .id(id), .ids(holders), .id(holders.last)])
    }

    /// Adds a restored role to these members' rows.
    /// - Parameter rest: the highest of the holders that are left; nil ends the list.
    package static func giveRestoredRole(_ id: RoleID, to members: [UserID], rest: UserID?, guildID: GuildID)
        -> [Statement]
    {
        let key: [SQLValue] = [.id(guildID), .id(id)]
        return [
            Statement(RestoringQueries.give, key + [.ids(members)]),
            rest.map { Statement(RestoringQueries.advance, key + [.id($0)]) } ?? Statement(RestoringQueries.end, key),
        ]
    }

    /// A member's row has their present roles, or is gone. No restored role may be added to it any more.
    package static func noteWrittenMember(_ userID: UserID, guildID: GuildID) -> Statement {
        Statement(RestoringQueries.written, [.id(guildID), .id(userID)])
    }

    enum RestoringQueries {
        static let take = PreparedQuery("restoring.take", "SELECT take_deleted_item($1, $2)", [.int8, .int8])

        static let forgetOfChannel = PreparedQuery(
            "restoring.forgetOfChannel",
            "DELETE FROM deleted_overwrites WHERE channel_id = $1 AND target_id <> ALL ($2)",
            [.int8, .int8Array])

        static let forgetOfTarget = PreparedQuery(
            "restoring.forgetOfTarget", "DELETE FROM deleted_overwrites WHERE target_id = $1 AND channel_id = ANY ($2)",
            [.int8, .int8Array])

        static let closure = PreparedQuery(
            "restoring.closure", "INSERT INTO deleted_overwrites VALUES ($1, $2, $1, $3, $4, 0, 0, $5)",
            [.int8, .int8, .int8, .int8, .int8])

        static let awaitCategory = PreparedQuery(
            "restoring.awaitCategory",
            "UPDATE deleted_items SET children = array_remove(children, $3) || $3 WHERE guild_id = $1 AND id = $2",
            [.int8, .int8, .int8])

        static let adopt = PreparedQuery(
            "restoring.adopt",
            "UPDATE deleted_items SET parent_id = $2 WHERE guild_id = $1 AND id = ANY ($3) AND parent_id IS NULL",
            [.int8, .int8, .int8Array])

        static let list = PreparedQuery(
            "restoring.list", "INSERT INTO restored_roles VALUES ($1, $2, $3, $4)", [.int8, .int8, .int8Array, .int8])

        static let give = PreparedQuery(
            "restoring.give",
            """
            UPDATE members SET roles = roles || $2 WHERE $2 <> ALL (roles) AND ctid = ANY (ARRAY(
                SELECT (SELECT ctid FROM members WHERE guild_id = $1 AND user_id = wanted.id)
                FROM restored_roles r, unnest($3) AS wanted (id) WHERE r.guild_id = $1 AND r.role_id = $2 AND wanted.id <> ALL (r.written)))
            """, [.int8, .int8, .int8Array])

        static let advance = PreparedQuery(
            "restoring.advance", "UPDATE restored_roles SET up_to = $3 WHERE guild_id = $1 AND role_id = $2",
            [.int8, .int8, .int8])

        static let end = PreparedQuery(
            "restoring.end", "DELETE FROM restored_roles WHERE guild_id = $1 AND role_id = $2", [.int8, .int8])

        static let written = PreparedQuery(
            "restoring.written",
            "UPDATE restored_roles SET written = written || $2 WHERE guild_id = $1 AND $2 <= up_to AND $2 <> ALL (written)",
            [.int8, .int8])
    }
}
