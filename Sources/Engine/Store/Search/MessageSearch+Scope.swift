import FluxCore

/// Decides which entries a search reads.
extension MessageSearch {
    /// The entries of a search, apart from its words and filters.
    struct Scope {
        var channels = ReadableChannels()
        /// Each entry of the channels matches one of these `tsquery`s, and few others do.
        var tags: [String] = []
        /// Whether the tags rule out so few entries that reading those costs less than reading the tags' own lists in the index.
        var isMostOfIndex = false
        /// The least id of its guilds and channels. Hardly a message is older.
        var start = MessageID(0)
        /// Only if the search asks for pinned messages, or against them.
        var pins: [Mentions.Place] = []
        /// The newest message that each group DM hides from the asker.
        var hiddenUpTo: [Mentions.Place] = []
    }

    /// A guild of which no more channels are read is searched by their tags, and so are up to `namedThreadLimit` threads.
    private static let channelTagLimit = 8
    private static let namedThreadLimit = 24
    /// The index tests each hit against all tags of its scan.
    private static let tagsPerScan = 128
    private static let mostOfIndex = 0.9

    func scope(of places: [SearchPlace], for query: SearchQuery) async throws(StoreError) -> Scope {
        var (scope, tags) = (Scope(), [String]())
        for place in places where !place.channels.ids.isEmpty {
            var channels = place.channels
            // A few quiet channels of a busy guild are worth a query. Among several places, it would cost more than it saves.
            if places.count == 1, !channels.parents.isEmpty, channels.ids.count <= Self.channelTagLimit {
                let threads = try await run(Self.threads, channels.parameters).first?.ids(0) ?? []
                if threads.count <= Self.namedThreadLimit { channels = ReadableChannels(channels.ids + threads) }
            }
            if let guild = place.guild, !channels.parents.isEmpty || place.channels.ids.count > Self.channelTagLimit {
                tags.append(SearchTerms.Tag.guild(guild))
            } else {
                tags += channels.ids.map { SearchTerms.Tag.channel($0) }
            }
            scope.channels.formUnion(channels)
            scope.hiddenUpTo += place.hiddenUpTo.map { Mentions.Place(channelID: $0.key, messageID: $0.value) }
        }
        scope.tags = stride(from: 0, to: tags.count, by: Self.tagsPerScan).map {
            tags[$0...].prefix(Self.tagsPerScan).joined(separator: "|")
        }
        scope.isMostOfIndex = try await statistics.share(of: tags) >= Self.mostOfIndex
        scope.start = scope.channels.ids.min() ?? MessageID(0)
        // Pins are not indexed: a pin's row is written after its log entry, so the index could miss it.
        if query.isPinned != nil {
            let pins = scope.channels.parents.isEmpty ? Self.pinsOfChannels : Self.pinsWithThreads
            scope.pins = try await database.run(Statement(pins, scope.channels.parameters)).map(Mentions.Place.read)
        }
        return scope
    }

    /// Each round compares every row of a GIN index's pending list with every tag. With many places, merging the list costs less.
    func mergePendingLists(for scope: Scope) async throws(StoreError) {
        if scope.tags.count > 1 { try await database.run(Statement(Self.merge)) }
    }

    private static let merge = PreparedQuery(
        "search.mergePendingLists",
        "SELECT gin_clean_pending_list('search_entries_terms') + gin_clean_pending_list('search_titles_terms')")

    private static let threads = PreparedQuery(
        "search.threads",
        """
        SELECT ARRAY(SELECT id FROM channels thread WHERE \(ReadableChannels.hasThread) AND id <> ALL ($1) LIMIT \(namedThreadLimit + 1))
        """, ReadableChannels.types)

    private static let pinsOfChannels = PreparedQuery(
        "search.pinsOfChannels",
        "SELECT channel_id, id FROM messages WHERE pinned_at IS NOT NULL AND channel_id = ANY ($1)",
        ReadableChannels.types)

    // OFFSET 0 keeps the planner from planning the access check for each partition.
    private static let pinsWithThreads = PreparedQuery(
        "search.pinsWithThreads",
        """
        SELECT channel_id, id FROM (SELECT channel_id, id FROM messages WHERE pinned_at IS NOT NULL OFFSET 0) m
        WHERE \(ReadableChannels.hasEach("m.channel_id"))
        """, ReadableChannels.types)
}

extension ReadableChannels {
    fileprivate mutating func formUnion(_ other: ReadableChannels) {
        ids += other.ids
        parents += other.parents
        moderated += other.moderated
        reader = reader ?? other.reader
    }

    /// As `has`, for a generic plan that tests many rows: it hashes the ids, and reads a thread by its primary key.
    static func hasEach(_ id: String) -> String {
        """
        (\(id) IN (SELECT unnest($1)) OR $2 <> '{}' AND EXISTS (
            SELECT FROM (SELECT id, kind, parent_id, deleted_at FROM channels WHERE id = \(id) OFFSET 0) thread WHERE \(hasThread)))
        """
    }
}
