import FluxFiles

/// Knows what an `ImageCache` holds and decides what has to go: what has expired, and what was used least recently.
struct ImageCacheIndex {
    /// One file. Its name holds all fields, so a listing of the directory restores the index.
    struct Entry: Hashable, Sendable {
        /// 32 hex digits that stand for the original.
        let source: String
        let variant: String
        /// Unix time.
        let expires: Int
        let size: Int

        var key: ObjectKey? { ObjectKey([String(source.prefix(2)), "\(source)_\(variant)_\(expires)_\(size)"]) }

        /// Small files count as 16 KiB, which also bounds the number of entries.
        fileprivate var cost: Int { max(size, 16 << 10) }
    }

    /// So that no one picture can push all others out.
    static let variantLimit = 16

    private let limit: Int
    private var sources: [String: [(entry: Entry, use: Int)]] = [:]
    private var uses = 0
    private(set) var bytes = 0

    init(bytes limit: Int) { self.limit = limit }

    /// The entry counts as used by this.
    mutating func find(_ source: String, _ variant: String, at now: Int) -> Entry? {
        guard let place = sources[source]?.firstIndex(where: { $0.entry.variant == variant && $0.entry.expires > now })
        else { return nil }
        uses += 1
        sources[source]?[place].use = uses
        return sources[source]?[place].entry
    }

    /// - Returns: the entries that have made room for it.
    mutating func insert(_ entry: Entry) -> [Entry] {
        remove(entry)
        var evicted = entries(of: entry.source).filter { $0.variant == entry.variant }
        if evicted.isEmpty, let siblings = sources[entry.source], siblings.count >= Self.variantLimit {
            evicted = siblings.sorted { $0.use < $1.use }.prefix(1).map(\.entry)
        }
        for old in evicted { remove(old) }
        if bytes + entry.cost > limit {
            // A tenth goes at once, so that the sorting is rare.
            for (old, _) in sources.values.joined().sorted(by: { $0.use < $1.use })
            where bytes + entry.cost > limit / 10 * 9 {
                remove(old)
                evicted.append(old)
            }
        }
        uses += 1
        sources[entry.source, default: []].append((entry, uses))
        bytes += entry.cost
        return evicted
    }

    mutating func remove(_ entry: Entry) {
        guard let place = sources[entry.source]?.firstIndex(where: { $0.entry == entry }) else { return }
        sources[entry.source]?.remove(at: place)
        if sources[entry.source]?.isEmpty == true { sources[entry.source] = nil }
        bytes -= entry.cost
    }

    func entries(of source: String) -> [Entry] { sources[source]?.map(\.entry) ?? [] }

    func expired(at now: Int) -> [Entry] { sources.values.joined().filter { $0.entry.expires <= now }.map(\.entry) }
}

extension ImageCacheIndex.Entry {
    /// Nil for a file that is no entry.
    init?(_ key: ObjectKey) {
        guard let parts = key.segments.last?.split(separator: "_"), parts.count == 4, let expires = Int(parts[2]),
            let size = UInt32(parts[3])
        else { return nil }
        self.init(source: String(parts[0]), variant: String(parts[1]), expires: expires, size: Int(size))
    }
}
