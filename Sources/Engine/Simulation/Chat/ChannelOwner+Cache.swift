import FluxCore
import FluxRealtime
import FluxStore

/// Runs production's `ReadCache` beside each read, and compares all that it would answer with the database. Its fills are slow, so
/// that changes overtake them.
extension ChannelOwner {
    private static let depth: SequenceNumber = 60

    func fillCache() {
        check(state.cache)
        guard !isFillingCache, !writer.isOver else { return }
        isFillingCache = true
        var copy = writer.state.cache.beginFill()
        let wanted = copy.sequences(after: max(0, copy.head - Self.depth)) ?? 0..<0
        let (creates, others) = state.creates(among: wanted.filter { copy.event($0) { _ in nil } == nil })
        let page = state.finalTail.newest(NewestPage.limit)
        node.schedule(in: 20) { [weak self] in
            guard let self else { return }
            var fill = ReadCache.Fill(for: copy)
            fill.events = others.compactMap(storedEvent)
            for case .created(let message) in creates.map(\.body) {
                fill.events.append(
                    CachedEvent(
                        seq: message.seq, epoch: message.epoch, kind: .messageCreate, body: Array(message.content.utf8),
                        showing: message))
            }
            fill.messages = (page ?? []).filter { copy.message($0.id) == nil }.map(encoded)
            fill.newest = page.map { ($0.map(\.id), NewestPage.limit) }
            node.schedule(in: 200) { [weak self] in
                guard let self else { return }
                isFillingCache = false
                copy.merge(fill)
                check(copy)
                if world.bug == .outdatedFillCached { fill.version = state.cache.version }
                writer.state.cache.merge(fill)
                check(state.cache)
            }
        }
    }

    private func storedEvent(_ sequence: SequenceNumber) -> CachedEvent? {
        let log = world.messages.log(of: id)
        guard sequence <= log.entries.count else { return nil }
        let entry = log.entries[Int(sequence) - 1]
        guard let decision = entry.decision else {
            return CachedEvent(seq: sequence, epoch: entry.epoch, kind: nil, body: [])
        }
        let row = [.messageCreate, .messageUpdate].contains(entry.kind) ? entry.message.flatMap { log.rows[$0] } : nil
        let text = row.map { Array(($0.isDeleted ? "deleted" : $0.shown.content).utf8) }
        return CachedEvent(
            seq: sequence, epoch: entry.epoch, kind: entry.kind, body: text ?? Ledger.body(decision),
            showing: row?.message)
    }

    private func encoded(_ message: Message) -> CachedMessage {
        CachedMessage(
            message, body: Array(message.content.utf8),
            reactions: world.messages.reactions(of: message.id, in: id).map {
                (ReactionCount(emoji: $0.emoji, count: $0.userIDs.count, me: false), Set($0.userIDs))
            })
    }

    private func check(_ cache: ReadCache) {
        let log = world.messages.log(of: id)
        // No reader gets past the lease check then. Other planted bugs break the log itself.
        guard !writer.isOver, log.head.epoch <= state.epoch, world.bug == nil || world.bug == .outdatedFillCached else {
            return
        }
        // The database may be ahead.
        let ahead = Set(log.entries.dropFirst(Int(cache.head)).compactMap(\.message))
        for sequence in cache.sequences(after: max(0, cache.head - Self.depth)) ?? 0..<0 {
            guard let event = cache.event(sequence, { _ in nil }) else { continue }
            guard let stored = storedEvent(sequence), (stored.epoch, stored.kind) == (event.epoch, event.kind),
                stored.body == event.body || log.entries[Int(sequence) - 1].message.map(ahead.contains) == true
            else { return violate("event \(sequence)") }
        }
        guard let whole = cache.newest(NewestPage.limit) else { return }
        let oldest = whole.count < NewestPage.limit ? Snowflake(0) : whole[whole.count - 1].id
        let page = whole.filter { !ahead.contains($0.id) }
        let stored = log.order.reversed().prefix { $0 >= oldest }.filter { !ahead.contains($0) }
            .compactMap { log.rows[$0] }.filter { !$0.isDeleted }.map { encoded($0.shown) }
        let isSame = page.elementsEqual(stored) {
            $0.id == $1.id && $0.body == $1.body && $0.reactions.map(\.users) == $1.reactions.map(\.users)
        }
        if !isSame { violate("newest page") }
    }

    private func violate(_ part: String) {
        world.auditor.violate(world.now, "I5: the cached \(part) of channel \(id) differs from the stored one")
    }
}
