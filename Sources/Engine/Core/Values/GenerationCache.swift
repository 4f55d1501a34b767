/// A bounded cache that forgets what was not asked for lately: two generations, of which the elder is dropped when the
/// younger is full. A look-up or an insert takes constant time; it holds about twice `generationLimit`, in entries or in their cost.
///
/// It is inlinable, so that the caches of messages and history are compiled for their types.
public struct GenerationCache<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    /// `valid` is in microseconds of `Timestamp`.
    @usableFromInline typealias Entry = (value: Value, valid: Range<Int64>)

    @usableFromInline let generationLimit: Int
    @usableFromInline let cost: @Sendable (Value) -> Int
    @usableFromInline var young: [Key: Entry] = [:]
    @usableFromInline var youngCost = 0
    @usableFromInline var old: [Key: Entry] = [:]

    public init(generationLimit: Int, cost: @escaping @Sendable (Value) -> Int = { _ in 1 }) {
        self.generationLimit = max(1, generationLimit)
        self.cost = cost
    }

    /// The value of `key`, which by this counts as asked for. The time is read only for an entry with a lifetime.
    @inlinable
    public mutating func find(_ key: Key, at now: @autoclosure () -> Timestamp = .now()) -> Value? {
        guard let entry = young[key] ?? promote(key) else { return nil }
        return entry.valid.upperBound == .max || entry.valid.contains(now().microseconds) ? entry.value : nil
    }

    @inlinable
    public mutating func insert(_ value: Value, for key: Key) { store((value, .min ..< .max), for: key) }

    /// The entry also expires if the clock goes back to more than a second before `start`.
    public mutating func insert(_ value: Value, for key: Key, lifetime: Duration, from start: Timestamp = .now()) {
        let end = start.microseconds + max(0, Int64(lifetime / .microseconds(1)))
        store((value, start.adding(seconds: -1).microseconds..<end), for: key)
    }

    @inlinable
    public mutating func remove(_ key: Key) {
        youngCost -= young.removeValue(forKey: key).map { cost($0.value) } ?? 0
        old[key] = nil
    }

    public mutating func removeAll(where isOutdated: (Value) -> Bool) {
        for (key, entry) in [young, old].joined() where isOutdated(entry.value) { remove(key) }
    }

    public var count: Int { young.count + old.count }

    @inlinable
    mutating func promote(_ key: Key) -> Entry? {
        guard let entry = old.removeValue(forKey: key) else { return nil }
        store(entry, for: key)
        return entry
    }

    @inlinable
    mutating func store(_ entry: Entry, for key: Key) {
        remove(key)
        if youngCost + cost(entry.value) > generationLimit { (old, young, youngCost) = (young, [:], 0) }
        young[key] = entry
        youngCost += cost(entry.value)
    }
}
