import FluxCore

extension Statement {
    /// What `insertChannel` and `putThread` store, for many new threads. The archived ones are not loaded with their guild.
    package static func importThreads(_ threads: [Channel]) -> [Statement] {
        stride(from: 0, to: threads.count, by: 1_000).map { start in
            let channels = threads[start...].prefix(1_000)
            let details = channels.map { $0.thread ?? ThreadDetails(createdAt: $0.id.timestamp) }
            func numbers(_ numbers: [Int]) -> SQLValue { .intArray(numbers.map(Int64.init)) }
            let ofChannels: [SQLValue] = [
                .ids(channels.map(\.id)), .optionalIDs(channels.map(\.guildID)), .optionalIDs(channels.map(\.parentID)),
                .optionalIDs(channels.map(\.ownerID)), numbers(channels.map(\.position)),
                numbers(channels.map(\.slowmodeSeconds)), numbers(channels.map(\.bitrate)),
                numbers(channels.map(\.userLimit)), numbers(channels.map { Int($0.kind.rawValue) }),
                .boolArray(channels.map(\.nsfw)), .textArray(channels.map(\.name)), .textArray(channels.map(\.topic)),
                .timestampArray(channels.map(\.lastPinAt)), numbers(channels.map(\.threadDefaults.idleMinutes)),
                numbers(channels.map(\.threadDefaults.slowmodeSeconds)), .optionalIDs(channels.map(\.lastMessageID)),
            ]
            let ofThreads: [SQLValue] = [
                .timestampArray(details.map(\.createdAt)), .timestampArray(details.map(\.changedAt)),
                numbers(details.map(\.messageCount)), numbers(details.map(\.totalSent)),
                numbers(details.map(\.idleMinutes)), .boolArray(details.map(\.isArchived)),
                .boolArray(details.map(\.isLocked)), .boolArray(details.map(\.isInvitable)),
                .optionalIDs(details.map(\.unarchivedBy)),
            ]
            return Statement(insertThreads, ofChannels + ofThreads)
        }
    }

    private static let insertThreads = PreparedQuery(
        "imports.insertThreads",
        """
        WITH new AS (
            SELECT * FROM unnest($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20,
                $21, $22, $23, $24, $25)
            AS t (id, guild_id, parent_id, owner_id, place, slowmode_seconds, bitrate, user_limit, kind, nsfw, name, topic,
                last_pin_at, thread_idle_minutes, thread_slowmode_seconds, last_message_id, created_at, changed_at,
                message_count, total_sent, idle_minutes, archived, locked, invitable, unarchived_by)
        ), listed AS (
            INSERT INTO channels (id, guild_id, parent_id, owner_id, position, slowmode_seconds, bitrate, user_limit, kind,
                nsfw, name, topic, last_pin_at, thread_idle_minutes, thread_slowmode_seconds, is_unloaded)
            SELECT id, guild_id, parent_id, owner_id, place, slowmode_seconds, bitrate, user_limit, kind, nsfw, name, topic,
                last_pin_at, thread_idle_minutes, thread_slowmode_seconds, archived FROM new
        )
        INSERT INTO threads (id, created_at, changed_at, counted_up_to, message_count, total_sent, idle_minutes, archived,
            locked, invitable, unarchived_by, parent_id, is_private)
        SELECT id, created_at, changed_at, coalesce(last_message_id, 0), message_count, total_sent, idle_minutes, archived,
            locked, invitable, unarchived_by, parent_id, kind = \(ChannelKind.privateThread.rawValue) FROM new
        """,
        [
            .int8Array, .int8Array, .int8Array, .int8Array, .int4Array, .int4Array, .int4Array, .int4Array, .int2Array,
            .boolArray, .textArray, .textArray, .timestamptzArray, .int4Array, .int4Array, .int8Array,
            .timestamptzArray, .timestamptzArray, .int8Array, .int8Array, .int4Array, .boolArray, .boolArray,
            .boolArray, .int8Array,
        ])
}
