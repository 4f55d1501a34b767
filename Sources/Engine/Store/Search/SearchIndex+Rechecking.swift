import FluxCore

/// Gives the entries of an earlier release the terms that they lack, while they stay searchable. No search waits for that.
extension SearchIndex {
    /// The most messages, the most bytes to index again, and the most channels, of one call.
    private static let recheckedRows = 5_000
    private static let recheckedBytes = 200_000
    private static let recheckedChannels = 50

    /// Indexes again those of the next messages that may have other spellings, the newest first. Returns whether more may be waiting.
    public func recheck() async throws(StoreError) -> Bool {
        let channels = try await database.lookUp(Statement(Self.uncheckedQuery)).first?.ids(0) ?? []
        guard !channels.isEmpty else { return false }
        let limits = [Self.recheckedRows, Self.recheckedBytes].map { SQLValue.int($0 / channels.count) }
        var (left, keys, affected) = ([ChannelID: MessageID](), [SearchStep.Key](), [ChannelID]())
        for row in try await database.lookUp(Statement(Self.pieceQuery, [.ids(channels)] + limits)) {
            let (channel, messages) = (try row.id(0), try row.ids(2))
            left[channel] = try row.id(1)
            keys += messages.map { SearchStep.Key(channel: channel, message: $0) }
            // A step always writes the title anew.
            if try row.bool(3) || !messages.isEmpty { affected.append(channel) }
        }
        let taken = try await cursors(in: database.lookUp(Statement(Queries.cursors, [.ids(affected)])))
        let won = try await index(taken, renewing: keys).won
        for cursor in taken where !won.contains(cursor.channel) { left[cursor.channel] = nil }
        _ = try await database.lookUp(Statement(Self.advanceQuery, [.ids(Array(left.keys)), .ids(Array(left.values))]))
        return true
    }

    /// An umlaut, or a hyphen or dot within a word.
    private static let respelled =
        #"'[\u00E4\u00F6\u00FC\u00E5\u00F8\u00C4\u00D6\u00DC\u00C5\u00D8\u0308\u030A]|[^ \n][-.\u2010\u2011][^ \n]'"#

    private static let uncheckedQuery = PreparedQuery(
        "search.rechecks",
        """
        SELECT ARRAY(SELECT channel_id FROM search_cursors WHERE recheck_up_to > 0
            ORDER BY recheck_up_to DESC LIMIT \(recheckedChannels))
        """)

    // For each channel: how far messages are left after this piece, the piece's messages to index, and whether its title is affected.
    private static let pieceQuery = PreparedQuery(
        "search.recheck",
        """
        SELECT c.channel_id, piece.left_up_to, coalesce(piece.ids, '{}'), coalesce(c.title ~ \(respelled), false)
        FROM search_cursors c CROSS JOIN LATERAL (
            SELECT CASE WHEN count(*) = $2 OR NOT bool_and(fits) THEN min(id) FILTER (WHERE fits) - 1 ELSE 0 END AS left_up_to,
                array_agg(id) FILTER (WHERE fits AND size > 0) AS ids
            FROM (
                SELECT id, size, sum(size) OVER (ORDER BY id DESC) - size < $3 AS fits FROM (
                    SELECT id, CASE WHEN deleted_seq IS NULL AND (extras IS NOT NULL OR content ~ \(respelled))
                        THEN 100 + octet_length(content) + coalesce(octet_length(extras), 0) ELSE 0 END AS size
                    FROM messages WHERE channel_id = c.channel_id AND id <= c.recheck_up_to AND \(MessageSpans.bound(in: "c.channel_id"))
                    ORDER BY id DESC LIMIT $2) read) sized) piece
        WHERE c.channel_id = ANY ($1)
        """, [.int8Array, .int4, .int4])

    // It locks the cursors in the same order as a step does.
    private static let advanceQuery = PreparedQuery(
        "search.rechecked",
        """
        UPDATE search_cursors SET recheck_up_to = least(recheck_up_to, ($2)[array_position($1, channel_id)])
        WHERE channel_id = ANY (ARRAY(SELECT channel_id FROM search_cursors WHERE channel_id = ANY ($1) ORDER BY 1 FOR UPDATE))
        """, [.int8Array, .int8Array])
}
