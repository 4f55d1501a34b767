import Distributed
import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// The reads of one channel that are in flight, for other readers to join. Each has a caller who waits, so `CallLimits` bounds them.
struct SharedReads {
    enum Part { case log, newest }

    /// Reads of the log with one key have the same answer. `version` is the cache's.
    struct Key: Hashable {
        let after: SequenceNumber
        let epoch: Epoch?
        let limit: Int
        let version: UInt64
    }

    var fills: [Part: Task<ReadCache, any Error>] = [:]
    /// What the next fills have to cover.
    var oldestWanted = SequenceNumber.max
    var longestWanted = 0
    var queries: [Key: Task<LogReply, any Error>] = [:]
    /// The `UserCache.version` of the names in the cache.
    var names: UInt64 = 0
}

/// The shell around `ReadCache`. Its callers check access and the lease.
extension ChannelActor {
    /// The entries after a client's last one, and where the log stands. Nil if only Postgres can say.
    func cachedEvents(
        after: SequenceNumber, seenIn epoch: Epoch, limit: Int
    ) async throws -> (events: [CachedEvent], head: SequenceNumber)? {
        guard state.cache.sequences(after: after) != nil else { return nil }
        return try await cached(
            .log, want: { $0.oldestWanted = min($0.oldestWanted, after) },
            read: { cache in
                cache.events(after: after, seenIn: epoch, limit: limit, writer.host.member).map { ($0, cache.head) }
            })
    }

    /// The newest page as a JSON array, and a seq up to which it reflects every event. Nil if it is too large for one reply.
    func cachedPage(
        limit: Int, for reader: UserID, takesGzip: Bool = false
    ) async throws -> (reply: CommandReply, head: SequenceNumber)? {
        let found = try await cached(
            .newest, want: { $0.longestWanted = max($0.longestWanted, limit) },
            read: { cache in
                cache.newest(limit).map { ($0, cache.head) }
            })
        guard let (page, head) = found else { return nil }
        if let reply = sharedPage(limit: limit, for: reader, takesGzip: takesGzip) { return (reply, state.cache.head) }
        let own = try await revealing(page.flatMap(\.personal), to: reader)
        let bodies = own.isEmpty ? nil : try await services.renderer.render(own, for: reader, reacted: own.map(\.id))
        return (CommandReply(status: 200, body: page.encoded(for: reader, personal: bodies ?? [])), head)
    }

    /// The newest page, if the cache has all that this reader needs. It is encoded and compressed once for all who see the same.
    func sharedPage(limit: Int, for reader: UserID, takesGzip: Bool) -> CommandReply? {
        let form = CachedPage.Form(limit: limit, takesGzip: takesGzip)
        if let kept = state.cache.page(form), !kept.reactors.contains(reader) { return kept.reply }
        guard let page = state.cache.newest(limit), page.allSatisfy(\.personal.isEmpty) else { return nil }
        var reply = CommandReply(status: 200, body: page.encoded(for: reader))
        guard !page.contains(where: { $0.hasReaction(of: reader) }) else { return reply }
        if takesGzip, let body = services.settings.gzip(reply.body) {
            reply = CommandReply(status: CompressedPage.status, body: body)
        }
        state.cache.keep(CachedPage(page, form, reply: reply, version: .random(in: 1 ... .max)))
        chargeCache()
        return reply
    }

    func forgetChangedNames() {
        let names = services.users.version
        if exchange(&reads.names, with: names) != names { state.cache.clear() }
    }

    /// A reader waits for two fills at most, however busy the channel is: the one that runs, and one that begins after they came.
    private func cached<Value>(
        _ part: SharedReads.Part, want: (inout SharedReads) -> Void, read: (ReadCache) -> Value?
    ) async throws -> Value? {
        if let value = read(state.cache) {
            services.measurements.historyRead(.hit)
            return value
        }
        let version = state.cache.version
        var value: Value?
        for _ in 0..<(reads.fills[part] == nil ? 1 : 2) where value == nil {
            want(&reads)
            let fill = reads.fills[part] ?? Task(executorPreference: loop.executor) { try await self.fill(part) }
            reads.fills[part] = fill
            let filled = try await fill.value
            if filled.version >= version { value = read(filled) }
        }
        if value != nil { services.measurements.historyRead(.fill) }
        return value
    }

    private func chargeCache() {
        let clear: () -> Void = { [weak writer = self.writer] in writer?.state.cache.clear() }
        for clear in loop.readCaches.charge(clear, of: channelID, bytes: state.cache.bytes, at: loop.now) { clear() }
    }

    private func fill(_ part: SharedReads.Part) async throws -> ReadCache {
        defer {
            reads.fills[part] = nil
            chargeCache()
        }
        var copy = state.cache.beginFill()
        var fill = ReadCache.Fill(for: copy)
        switch part {
        case .log: fill.events = try await loadEvents(after: exchange(&reads.oldestWanted, with: .max), missingIn: copy)
        case .newest: try await loadNewest(exchange(&reads.longestWanted, with: 0), missingIn: copy, into: &fill)
        }
        copy.merge(fill)
        state.cache.merge(fill)
        return copy
    }

    private func loadEvents(after: SequenceNumber, missingIn cache: ReadCache) async throws -> [CachedEvent] {
        let wanted = cache.sequences(after: max(after, cache.head - ReadCache.window)) ?? 0..<0
        var (entries, missing) = state.creates(among: wanted.filter { cache.event($0, writer.host.member) == nil })
        if let first = missing.min(), let last = missing.max() {
            let stored = try await page(
                after: first - 1, epoch: nil, limit: Int(last - first) + 1, bytes: Messages.pageBytes)
            guard stored.head.epoch <= state.epoch else { throw SlotLoss.notBegun }
            guard !stored.isCut else { return [] }
            entries += stored.events.filter { missing.contains($0.seq) }
        }
        guard !entries.isEmpty else { return [] }
        let head = LogHead(seq: cache.head, epoch: state.epoch, lastMessageID: nil)
        let page = try await services.renderer.fitting(
            ChannelEventPage(events: entries, head: head, isTruncated: false, rolledBackTo: nil), of: channelID)
        guard !page.isCut else { return [] }
        return try await LoadedLog(page, of: channelID, guildID: state.guildID, services.renderer)
            .encoded(in: conversation)
    }

    private func loadNewest(_ limit: Int, missingIn cache: ReadCache, into fill: inout ReadCache.Fill) async throws {
        var newest = state.finalTail.newest(limit)
        if newest == nil {
            let stored = try await storedPage(.newest, limit: limit, bytes: Messages.pageBytes, for: UserID(0))
            if stored.fits { newest = stored.messages.map { $0.message(guildID: state.guildID) } }
        }
        guard let page = newest else { return }
        let missing = page.filter { cache.message($0.id) == nil }
        let held = page.reduce(0) { $0 + (cache.message($1.id)?.body.count ?? 0) }
        guard held <= Messages.pageBytes,
            let encoded = try await services.renderer.encode(missing, reacted: reacted(missing))
        else { return }
        fill.messages = encoded
        fill.newest = (page.map(\.id), limit)
    }
}
