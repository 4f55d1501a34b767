import FluxCore

/// The messages of one deletion that stay restorable, and the writes that keep them. These go through the lane of the channel's slot.
///
/// A restoration goes through 100 rows at a time. Each of its transactions notes that the channel owes an event, so a
/// new owner still sends it (I12). A change of a retention policy is an item too, which holds the former policy
/// (`RetentionHistory`). Plugins' posts have no item, and a job deletes or restores them with their sources.
package struct KeptDeletion: Sendable {
    /// Nil for a plugin's post, which has no item.
    package let guildID: GuildID?
    let channelID: ChannelID
    /// The item of each message.
    private let itemIDs: [MessageID: Snowflake]
    /// Makes the item, if the deletion is its whole cause.
    private let newItem: Statement?

    package init(
        _ itemIDs: [MessageID: Snowflake], in channelID: ChannelID, of guildID: GuildID, newItem: Statement? = nil
    ) {
        (self.itemIDs, self.channelID, self.guildID, self.newItem) = (itemIDs, channelID, guildID, newItem)
    }

    /// A plugin's post that is hidden with what it depends on.
    package init(post id: MessageID, in channelID: ChannelID) {
        (itemIDs, self.channelID, guildID, newItem) = ([id: Snowflake(0)], channelID, nil, nil)
    }

    package func contains(_ id: MessageID) -> Bool { itemIDs[id] != nil }

    /// They precede the tombstones, in the same transaction.
    var statements: [Statement] {
        let entries = Array(itemIDs)
        return items + [Statement(Queries.messages, key + [.ids(entries.map(\.key)), .ids(entries.map(\.value))])]
    }

    /// Keeps the title of the thread with this id, which is about to be replaced.
    package func keeping(title: String, replacedBy replacement: String, of id: ChannelID) -> [Statement] {
        let row: JSON = ["name": .string(title), "replacement": .string(replacement)]
        return keeping(.title, of: id, row: row)
    }

    /// Notes that the channel is a thread which is deleted with its messages.
    package var keepingThread: [Statement] { keeping(.thread, of: channelID, at: MessageID(0)) }

    /// Keeps the files that are about to be taken off a message.
    package func keepingFiles(of message: Message) -> [Statement] {
        var files = Message(id: message.id, channelID: channelID, authorID: message.authorID, seq: 0, epoch: 0)
        files.attachments = message.attachments
        return keeping(.files, of: message.id, by: message.authorID, extras: MessageExtras.encode(files))
    }

    /// Keeps somebody's reaction, which is about to be removed.
    package func keeping(_ reaction: ReactionFold.Key) -> [Statement] {
        items + [Statement(Queries.reaction, key(reaction.messageID) + [.id(reaction.userID), .text(reaction.emoji)])]
    }

    package func keepingVote(of voter: UserID, on id: MessageID) -> [Statement] {
        items + [Statement(Queries.vote, key(id) + [.id(voter)])]
    }

    private func keeping(
        _ part: KeptMessages.Part, of id: MessageID, at place: MessageID? = nil, by userID: UserID? = nil,
        row: JSON? = nil, extras: [UInt8]? = nil
    ) -> [Statement] {
        guard let itemID = itemIDs[id] else { return [] }
        let values: [SQLValue] = [
            .id(place ?? id), .id(itemID), .id(userID), .int(part.rawValue), .json(row?.encoded()),
            extras.map(SQLValue.bytes) ?? .null,
        ]
        return items + [Statement(Queries.part, key + values)]
    }

    private var key: [SQLValue] { [.id(guildID), .id(channelID)] }
    private func key(_ id: MessageID) -> [SQLValue] { key + [.id(id), .id(itemIDs[id])] }

    /// An item that has been purged meanwhile is made again as one that is due, so its rows go at once.
    private var items: [Statement] {
        guard let guildID else { return [] }
        return [newItem ?? Statement(Queries.purgedItems, [.id(guildID), .ids(Set(itemIDs.values).sorted())])]
    }

    enum Queries {
        private static let insert =
            "INSERT INTO deleted_messages (guild_id, channel_id, message_id, item_id, user_id, part, former_row, extras)"

        static let item = PreparedQuery(
            "keptDeletion.item",
            """
            INSERT INTO deleted_items (guild_id, id, kind, deleted_by, lifetime, details, purge_at)
            VALUES ($1, $2, 4, $3, 0, $4, clock_timestamp() + $5 * interval '1 second') ON CONFLICT DO NOTHING
            """, [.int8, .int8, .int8, .json, .int8])

        static let purgedItems = PreparedQuery(
            "keptDeletion.purgedItems",
            """
            INSERT INTO deleted_items (guild_id, id, kind, deleted_by, lifetime, purge_at)
            SELECT $1, unnest($2), 4, 0, 0, 'epoch' ON CONFLICT DO NOTHING
            """, [.int8, .int8Array])

        static let messages = PreparedQuery(
            "keptDeletion.messages",
            """
            \(insert) SELECT $1, $2, k.id, nullif(k.item, 0), m.author_id, p.part, p.former_row, p.extras
            FROM unnest($3, $4) AS k (id, item),
                LATERAL (SELECT * FROM messages WHERE channel_id = $2 AND id = k.id AND deleted_seq IS NULL OFFSET 0) m,
                LATERAL (
                    SELECT 0 AS part, m.extras, jsonb_strip_nulls(jsonb_build_object('content', m.content, 'pinned_at', m.pinned_at,
                        'mention_everyone', m.mention_everyone, 'mentions', m.mentions, 'mention_roles', m.mention_roles)) AS former_row
                    UNION ALL SELECT 3, NULL, NULL FROM posts WHERE id = $2 AND answer_id = k.id) p
            """, [.int8, .int8, .int8Array, .int8Array])

        static let part = PreparedQuery(
            "keptDeletion.part", "\(insert) VALUES ($1, $2, $3, nullif($4, 0), $5, $6, $7::jsonb, $8)",
            [.int8, .int8, .int8, .int8, .int8, .int2, .json, .bytea])

        static let reaction = PreparedQuery(
            "keptDeletion.reaction",
            """
            \(insert) SELECT $1, $2, $3, $4, $5, 4, to_jsonb(r), NULL FROM reactions r
            WHERE channel_id = $2 AND message_id = $3 AND user_id = $5 AND emoji = $6
            """, [.int8, .int8, .int8, .int8, .int8, .text])

        static let vote = PreparedQuery(
            "keptDeletion.vote",
            """
            \(insert) SELECT $1, $2, $3, $4, $5, 5, to_jsonb(answers), NULL FROM poll_votes
            WHERE channel_id = $2 AND message_id = $3 AND user_id = $5 AND answers <> '{}'
            """, [.int8, .int8, .int8, .int8, .int8])
    }
}

extension Statement {
    /// Makes the item under which the messages of one cause stay restorable for some seconds.
    package static func keepMessages(
        _ cause: DeletionCause, as id: Snowflake, by userID: UserID?, in guildID: GuildID, seconds: Int64
    ) -> Statement {
        Statement(
            KeptDeletion.Queries.item,
            [.id(guildID), .id(id), .id(userID ?? UserID(0)), .json(cause.json.encoded()), .int(seconds)])
    }
}
