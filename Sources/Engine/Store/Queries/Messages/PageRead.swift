import FluxCore

/// The steps that read a `HistoryPage`: first its messages, then their reactions, polls and quotes with the lease.
///
/// The first attempt assumes small extras. Where that proves wrong, the read begins again without that assumption.
///
/// When all connections are busy, up to eight waiting pages share their round trips. So a slow page delays only pages
/// that would have waited anyway. Most messages become the small `TextMessage`, which must give the same bytes as
/// `Message` (`PageEncodingTests`).
struct PageRead: Sendable {
    typealias Step = ReadStep<HistoryPage>

    let scans: [Messages.Scan]
    let channelID: ChannelID
    let guildID: GuildID?
    let viewer: UserID
    /// The most bytes of messages. A quote counts once for each reply.
    let budget: Int
    /// Larger extras are only fetched once their sizes are known to fit the budget.
    var largestExtras = (page: 8_192, quotes: 8_192)

    /// Most pages lie within their cursor's period. The other partitions are scanned only for what that one lacks.
    var start: Step {
        // A client chooses the cursor, and each period costs every connection a plan.
        let present = MessageSpans.period(of: .lowest(atMilliseconds: Timestamp.now().milliseconds))
        let periods = scans.map { MessageSpans.period(of: $0.cursor) }.map { $0 <= present ? $0 : nil }
        return .run(zip(scans, periods).map(statement), isLast: false) { found throws(StoreError) in
            let rest: [Statement] = scans.indices.compactMap { index in
                let (scan, count) = (scans[index], found[index].count)
                guard let period = periods[index], count < scan.limit else { return nil }
                let border = MessageSpans.start(of: scan.isAscending ? period + 1 : period)
                return statement((scan.isAscending, border, scan.limit - count), in: nil)
            }
            if rest.isEmpty { return try details(of: found) }
            return .run(rest, isLast: false) { more throws(StoreError) in try details(of: found + more) }
        }
    }

    private func statement(_ scan: Messages.Scan, in period: UInt64?) -> Statement {
        Statement(
            PageQueries.scan(isAscending: scan.isAscending, in: period),
            [.id(channelID), .id(scan.cursor), .int(scan.limit), .int(largestExtras.page)])
    }

    private func details(of found: [Rows]) throws(StoreError) -> Step {
        let rows = try PageRow.all(in: found).sorted { $0.id > $1.id }
        var page = HistoryPage(ids: rows.map(\.id))
        page.fits = rows.reduce(0) { $0 + $1.size } <= budget
        if page.fits, rows.contains(where: \.isCut) { return restart { $0.largestExtras.page = budget } }

        var (targets, polls): ([MessageID], [MessageID]) = ([], [])
        page.messages.reserveCapacity(rows.count)
        page.accounts.reserveCapacity(rows.count)
        for row in rows where page.fits {
            let decoded = try row.message(in: channelID, guildID: guildID, accounts: &page.accounts)
            page.messages.append(decoded)
            guard case .other(let message) = decoded else { continue }
            if let id = message.quotedID { targets.append(id) }
            if message.poll != nil { polls.append(message.id) }
        }

        let channel = SQLValue.id(channelID)
        let counted = page.fits ? page.ids : []
        var statements = [
            Statement(
                PageQueries.counts(of: counted),
                [
                    channel, .id(counted.last), .id(counted.first), .id(viewer),
                    .int(Slot(of: guildID ?? channelID).rawValue),
                ])
        ]
        if !polls.isEmpty { statements.append(Statement(Polls.Queries.tallies, [channel, .ids(polls), .id(viewer)])) }
        let missing = Set(targets).filter { !page.ids.contains($0) }
        for (period, ids) in Dictionary(grouping: missing, by: MessageSpans.period) {
            statements.append(Statement(PageQueries.byID[period], [channel, .ids(ids), .int(largestExtras.quotes)]))
        }
        return .run(statements, isLast: true) { [page, targets, polls] answers throws(StoreError) in
            var (page, rest) = (page, answers.dropFirst())
            guard let first = answers[0].first else { throw .corrupt("a page has no lease") }
            page.leaseEpoch = try first.optionalInt(0)
            guard page.fits else { return .done(page) }
            if try !first.isNull(1) {
                page.reactions = try MessageReactions.counts(Array(answers[0]).sorted(byColumn: 1), from: 2)
            }
            if !polls.isEmpty { page.tallies = try Polls.tallies(rest.removeFirst()) }
            return try quoting(targets, on: page, of: rows, others: PageRow.all(in: rest))
        }
    }

    /// - Parameter others: the quoted messages that are not among the page's own `rows`.
    private func quoting(
        _ targets: [MessageID], on page: HistoryPage, of rows: [PageRow], others: [PageRow]
    ) throws(StoreError) -> Step {
        var page = page
        var size = rows.reduce(0) { $0 + $1.size }
        for id in targets {
            if let index = page.ids.firstIndex(of: id) {
                page.quotes[id] = page.messages[index]
                size += rows[index].size
            } else {
                size += others.first { $0.id == id }?.size ?? 0
            }
        }
        guard size <= budget else { return .done(HistoryPage(ids: page.ids, fits: false, leaseEpoch: page.leaseEpoch)) }
        if others.contains(where: \.isCut) { return restart { $0.largestExtras.quotes = budget } }
        for row in others {
            page.quotes[row.id] = try row.message(in: channelID, guildID: guildID, accounts: &page.accounts)
        }
        return .done(page)
    }

    private func restart(_ change: (inout Self) -> Void) -> Step {
        var read = self
        change(&read)
        return read.start
    }
}
