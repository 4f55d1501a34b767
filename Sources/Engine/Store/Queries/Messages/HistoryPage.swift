import FluxCore

/// A page of history with everything that it shows.
package struct HistoryPage: Sendable {
    /// Newest first.
    package var ids: [MessageID] = []
    /// The messages of `ids`, if `details.fits`.
    package var messages: [Message] = []
    package var details = MessageDetails()
    /// The epoch of the channel's slot when the last row was read.
    package var leaseEpoch: Epoch?
    /// False if the query has missed a quote, or the backfill of the reaction counts has not passed the channel.
    fileprivate var hasAllDetails = true

    /// Appends older messages, in the layout of `PageQueries.pageParts`.
    fileprivate mutating func append(_ rows: Rows, guildID: GuildID?, isCached: (UserID) -> Bool) throws(StoreError) {
        let parts = try UnionRows(rows, of: PageQueries.pageParts)
        guard let row = parts[2].rows.first else { throw .corrupt("a page has no summary") }
        let summary = try PageQueries.summary.read(row, from: parts[2].start)
        ids += summary.ids.sorted(by: >)
        leaseEpoch = summary.epoch
        details.fits = details.fits && summary.fits
        hasAllDetails = hasAllDetails && summary.hasCounts
        messages.reserveCapacity(ids.count)
        for row in try details.add(parts, guildID: guildID, isCached: isCached).sorted(byColumn: parts[0].start)
            .reversed()
        {
            let message = try MessageColumns.read(row, from: parts[0].start, guildID: guildID).message
            if let id = message.quotedID, !summary.targets.contains(id) { hasAllDetails = false }
            messages.append(message)
        }
        let counts = try parts[3].rows.sorted(byColumn: parts[3].start)
        details.reactions.merge(try MessageReactions.counts(counts, from: parts[3].start + 1)) { $1 }
        details.tallies.merge(try Polls.tallies(parts[4].rows, from: parts[4].start)) { $1 }
    }
}

extension Messages {
    /// As `history`, with the details and the lease in the same round trip. Of a page that exceeds `bytes`, only the ids are read.
    /// - Parameter cachedUsers: Postgres leaves them out.
    package func page(
        _ page: Page, in channelID: ChannelID, guildID: GuildID?, limit: Int, viewer: UserID, bytes: Int,
        cachedUsers: [UserID] = [], isCached: @escaping @Sendable (UserID) -> Bool
    ) async throws(StoreError) -> HistoryPage {
        var result = HistoryPage()
        let (scans, slot) = (page.scans(limit: limit), Slot(of: guildID ?? channelID))
        let cached = SQLValue.ids(cachedUsers)
        let statements = scans.map { scan in
            Statement(
                scan.isAscending ? PageQueries.from : PageQueries.before,
                [
                    .id(channelID), .id(scan.cursor), .int(scan.limit), .int(bytes / scans.count), .id(viewer),
                    .int(slot.rawValue), cached,
                ])
        }
        for rows in try await database.lookUp(statements) {
            result = try await rows.decoded { [result] rows throws(StoreError) in
                var result = result
                try result.append(rows, guildID: guildID, isCached: isCached)
                return result
            }
        }
        if result.details.fits, !result.hasAllDetails {
            result.details = try await details(
                of: result.messages, reacted: result.ids, viewer: viewer, bytes: bytes, isCached: isCached)
        }
        if !result.details.fits { result.messages = [] }
        return result
    }
}
