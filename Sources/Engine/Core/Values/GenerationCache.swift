/// A bounded cache that forgets what was not asked for lately: two generations, of which the elder is dropped when the
/// younger is full. Every operation takes constant time; it holds about twice `generationLimit`, in entries or in their cost.
package struct GenerationCache<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private let generationLimit: Int
    private let cost: @Sendable (Value) -> Int
    private var young: [Key: Value] = [:]
    private var youngCost = 0
    private var old: [Key: Value] = [:]

    package init(generationLimit: Int, cost: @escaping @Sendable (Value) -> Int = { _ in 1 }) {
        self.generationLimit = max(1, generationLimit)
        self.cost = cost
    }

    /// The value of `key`, which by this counts as asked for.
    package mutating func find(_ key: Key) -> Value? {
        if let value = young[key] { return value }
        guard let value = old.removeValue(forKey: key) else { return nil }
        insert(value, for: key)
        return value
    }

    package mutating func insert(_ value: Value, for key: Key) {
        remove(key)
        if youngCost + cost(value) > generationLimit { (old, young, youngCost) = (young, [:], 0) }
        young[key] = value
        youngCost += cost(value)
    }

    package mutating func remove(_ key: Key) {
        youngCost -= young.removeValue(forKey: key).map(cost) ?? 0
        old[key] = nil
    }

    package var count: Int { young.count + old.count }
}
