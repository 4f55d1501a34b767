import FluxCore

/// The writes of what belongs to one person, through the lane of the user's slot.
extension Statement {
    /// The account's whole new public state. A name that another person has is a violation of `users_username_key`.
    public static func updateUser(_ user: User) -> Statement {
        Statement(
            Queries.updateUser,
            [
                .id(user.id), .int(user.accentColor), .int(user.publicFlags), .text(user.username),
                .text(user.globalName), .text(user.avatar), .text(user.banner), .text(user.bio), .text(user.pronouns),
                .text(user.email), .text(user.locale),
            ])
    }

    /// One side of a relationship: `side.userID`'s.
    public static func setRelationship(_ side: RelationshipSide) -> Statement {
        Statement(
            Queries.setRelationship,
            [
                .id(side.userID), .id(side.peerID), .int(side.kind?.rawValue ?? 0), .timestamp(side.since),
                .text(side.nickname), .id(side.own.version), .id(side.own.want), .id(side.own.dismissed),
                .bool(side.own.blocks), .id(side.peer.version), .id(side.peer.want), .id(side.peer.dismissed),
                .bool(side.peer.blocks),
            ])
    }

    /// Shows a DM or group DM in the person's list.
    public static func openDirectMessage(_ channelID: ChannelID, userID: UserID) -> Statement {
        Statement(Queries.openDirect, [.id(userID), .id(channelID)])
    }

    /// Takes a DM out of the person's list; the channel stays, and a message later than `newest`, the one that is its newest now,
    /// brings it back.
    public static func closeDirectMessage(
        _ channelID: ChannelID, userID: UserID, newest: MessageID?
    ) -> Statement {
        Statement(Queries.closeDirect, [.id(userID), .id(channelID), .id(newest ?? MessageID(0))])
    }

    /// How far the person has read; `state.mentionCount` is what was marked unread by hand. `version` grows with each
    /// ack, and an older one that comes late changes nothing. The values are arrays, so that a lane joins those of a batch.
    /// - Parameter rewoundAt: the version of the channel's last manual ack, by default this one. Only a new one moves the mark back.
    public static func setReadState(_ state: ReadState, version: Int64, rewoundAt: Int64? = nil) -> Statement {
        Statement(
            Queries.setReadState,
            [
                .ids([state.userID]), .ids([state.channelID]), .ids([state.lastMessageID]),
                .intArray([Int64(state.mentionCount)]), .intArray([version]), .intArray([rewoundAt ?? version]),
            ])
    }

    /// A message counts as read by its author.
    package static func setReadState(ofAuthor message: Message) -> Statement {
        setReadState(sent: message.id, in: message.channelID, by: message.authorID)
    }

    package static func setReadState(sent id: MessageID, in channelID: ChannelID, by userID: UserID) -> Statement {
        setReadStates(sent: [(id, channelID, userID)])
    }

    /// These are no acks, so they have version 1, which passes any lower mark and leaves that mark's version.
    static func setReadStates(sent: [(id: MessageID, channelID: ChannelID, userID: UserID)]) -> Statement {
        func all(_ value: Int64) -> SQLValue { .intArray([Int64](repeating: value, count: sent.count)) }
        return Statement(
            Queries.setReadState,
            [.ids(sent.map(\.userID)), .ids(sent.map(\.channelID)), .ids(sent.map(\.id)), all(0), all(1), all(0)])
    }

    package static func deleteReadStates(of userID: UserID) -> Statement {
        Statement(Queries.deleteReadStates, [.id(userID)])
    }

    package static func deleteReadState(of userID: UserID, in channelID: ChannelID) -> Statement {
        Statement(Queries.deleteReadState, [.id(userID), .id(channelID)])
    }

    /// How far the person lets the others of a DM know that they have read (protocol 10.3). Only ever forward.
    public static func setReceipt(_ receipt: Receipt) -> Statement {
        Statement(
            Queries.setReceipt,
            [
                .id(receipt.channelID), .id(receipt.userID), .id(receipt.messageID), .int(receipt.seq),
                .timestamp(receipt.readAt),
            ])
    }

    /// Takes back how far the person let others know, in these DMs, because they do not want to any more.
    public static func deleteReceipts(of userID: UserID, in channelIDs: [ChannelID]) -> Statement {
        Statement(Queries.deleteReceipts, [.id(userID), .ids(channelIDs)])
    }

    /// The person's settings: a JSON object in UTF-8 of at most 64 KiB.
    public static func setSettings(_ settings: [UInt8], userID: UserID) -> Statement {
        Statement(Queries.setSettings, [.id(userID), .bytes(settings)])
    }

    private enum Queries {
        static let updateUser = PreparedQuery(
            "users.update",
            """
            UPDATE users SET accent_color = $2, public_flags = $3, username = $4, global_name = $5, avatar = $6,
                banner = $7, bio = $8, pronouns = $9, email = $10, locale = $11
            WHERE id = $1
            """, [.int8, .int4, .int4, .text, .text, .text, .text, .text, .text, .text, .text])

        static let setRelationship = PreparedQuery(
            "relationships.set",
            """
            INSERT INTO relationships (user_id, other_id, kind, since, nickname, own_version, own_want, own_dismissed,
                own_blocks, peer_version, peer_want, peer_dismissed, peer_blocks)
            VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)
            ON CONFLICT (user_id, other_id) DO UPDATE SET kind = excluded.kind, since = excluded.since,
                nickname = excluded.nickname, own_version = excluded.own_version, own_want = excluded.own_want,
                own_dismissed = excluded.own_dismissed, own_blocks = excluded.own_blocks,
                peer_version = excluded.peer_version, peer_want = excluded.peer_want,
                peer_dismissed = excluded.peer_dismissed, peer_blocks = excluded.peer_blocks
            """,
            [
                .int8, .int8, .int2, .timestamptz, .text, .int8, .int8, .int8, .bool, .int8, .int8, .int8, .bool,
            ])

        static let openDirect = PreparedQuery(
            "directMessages.open",
            """
            INSERT INTO dm_members (user_id, channel_id, is_open) VALUES ($1, $2, true)
            ON CONFLICT (user_id, channel_id) DO UPDATE SET is_open = true, active_at = now()
            """, [.int8, .int8])

        static let closeDirect = PreparedQuery(
            "directMessages.close",
            """
            INSERT INTO dm_members (user_id, channel_id, is_open, closed_after) VALUES ($1, $2, false, $3)
            ON CONFLICT (user_id, channel_id) DO UPDATE SET is_open = false, closed_after = excluded.closed_after
            """, [.int8, .int8, .int8])

        // The lanes of a user and of a channel both write a mark. They lock its rows in one order, so they cannot deadlock.
        // A batch has at most one ack of a user, because each waits for the one before.
        static let setReadState = PreparedQuery(
            "readStates.set",
            """
            INSERT INTO read_states AS r (user_id, channel_id, last_message_id, mention_count, version, rewound_at)
            SELECT user_id, channel_id, max(message_id), min(mention_count), max(version), max(rewound_at)
            FROM unnest(\(PreparedQuery.unsized("$1")), $2, $3, $4, $5, $6)
                AS mark (user_id, channel_id, message_id, mention_count, version, rewound_at)
            GROUP BY 1, 2 HAVING (SELECT is_deleted_person(is_bot, username) FROM users WHERE id = user_id) IS NOT TRUE ORDER BY 1, 2
            ON CONFLICT (user_id, channel_id) DO UPDATE SET
                last_message_id = greatest(excluded.last_message_id, CASE WHEN excluded.rewound_at <= r.rewound_at THEN r.last_message_id END),
                mention_count = excluded.mention_count, version = greatest(r.version, excluded.version),
                rewound_at = greatest(r.rewound_at, excluded.rewound_at)
            WHERE r.version < excluded.version OR excluded.version = 1 AND r.last_message_id < excluded.last_message_id
            """, [.int8Array, .int8Array, .int8Array, .int4Array, .int8Array, .int8Array])

        static let deleteReadStates = PreparedQuery(
            "readStates.deleteAll", "DELETE FROM read_states WHERE user_id = $1", [.int8])

        static let deleteReadState = PreparedQuery(
            "readStates.delete", "DELETE FROM read_states WHERE user_id = $1 AND channel_id = $2", [.int8, .int8])

        static let setReceipt = PreparedQuery(
            "receipts.set",
            """
            INSERT INTO receipts AS r (channel_id, user_id, message_id, seq, read_at) VALUES ($1, $2, $3, $4, $5)
            ON CONFLICT (channel_id, user_id) DO UPDATE SET message_id = excluded.message_id, seq = excluded.seq,
                read_at = excluded.read_at
            WHERE r.message_id < excluded.message_id
            """, [.int8, .int8, .int8, .int8, .timestamptz])

        static let deleteReceipts = PreparedQuery(
            "receipts.delete", "DELETE FROM receipts WHERE user_id = $1 AND channel_id = ANY ($2)",
            [.int8, .int8Array])

        static let setSettings = PreparedQuery(
            "settings.set",
            """
            INSERT INTO user_settings (user_id, settings) VALUES ($1, $2)
            ON CONFLICT (user_id) DO UPDATE SET settings = excluded.settings
            """, [.int8, .bytea])
    }
}
