import Distributed
import FluxCore
import FluxStore
import Logging

/// A kind of data that an actor does not hold and its plans may ask for, with the code that loads it.
final class Lookup<Owner: DistributedActor, Key: Hashable & Sendable, Value: Sendable>: Sendable {
    /// Leaves out the keys that have no value.
    fileprivate let load: @Sendable ([Key], isolated Owner) async throws -> [Key: Value]
    /// The value of a key that a test or the simulator has not given.
    fileprivate let assumed: Value?

    init(assumed: Value? = nil, all load: @escaping @Sendable ([Key], isolated Owner) async throws -> [Key: Value]) {
        (self.assumed, self.load) = (assumed, load)
    }

    convenience init(each load: @escaping @Sendable (Key, isolated Owner) async throws -> Value?) {
        self.init(all: { keys, owner in
            var found: [Key: Value] = [:]
            for key in keys { found[key] = try await load(key, owner) }
            return found
        })
    }
}

/// The data that has been loaded for one command. A plan does no I/O, so asking for anything else throws. The actor then loads
/// it and plans again.
final class Lookups<Owner: DistributedActor> {
    /// A plan needs a round for each call of `find` that misses, so it must ask for all keys of a list at once.
    static var roundLimit: Int { 12 }

    /// A `[Key: Value?]` for each `Lookup`.
    private var tables: [ObjectIdentifier: Any] = [:]
    /// Loads what the plan lacked, and returns the code that stores it.
    private var miss: (@Sendable (isolated Owner) async throws -> @Sendable (Lookups) -> Void)?
    private let loads: Bool

    /// - Parameter loads: false for tests and the simulator, which `give` all the data.
    init(loads: Bool = true) { self.loads = loads }

    func find<Key, Value>(_ lookup: Lookup<Owner, Key, Value>, _ key: Key) throws(APIError) -> Value? {
        try find(lookup, all: [key])[key]
    }

    /// Returns the values of those keys that have one.
    func find<Key, Value>(_ lookup: Lookup<Owner, Key, Value>, all keys: [Key]) throws(APIError) -> [Key: Value] {
        let known = table(of: lookup)
        let missing = keys.filter { known[$0] == nil }
        guard missing.isEmpty || !loads else {
            miss = { owner in
                let found = try await lookup.load(missing, owner)
                return { $0.give(found, to: lookup, asked: missing) }
            }
            throw .notCommitted
        }
        return keys.reduce(into: [:]) { $0[$1] = known[$1, default: lookup.assumed] }
    }

    func give<Key, Value>(_ values: [Key: Value], to lookup: Lookup<Owner, Key, Value>, asked: [Key] = []) {
        var known = table(of: lookup)
        // Otherwise each addition would copy the table.
        tables[ObjectIdentifier(lookup)] = nil
        for key in asked + values.keys { known[key] = .some(values[key]) }
        tables[ObjectIdentifier(lookup)] = known
    }

    /// Plans until nothing is missing. A try that has missed something is discarded even if it caught the error.
    /// - Throws: the plan's refusal; `APIError.notCommitted` if Postgres cannot be read; `APIError.internalFailure` at `roundLimit`.
    static func resolve<Plan>(
        on owner: isolated Owner, logger: Logger, reusing lookups: Lookups = Lookups(), _ plan: (Lookups) throws -> Plan
    ) async throws -> Plan {
        for _ in 0..<roundLimit {
            let result = Result { try plan(lookups) }
            guard lookups.miss != nil else { return try result.get() }
            try await lookups.loadMiss(on: owner)
        }
        throw exhaustion(logger)
    }

    /// The same for a plan that waits, so that the actor may do other work before it returns.
    static func resolveAwaiting<Plan: Sendable>(
        on owner: isolated Owner, logger: Logger, reusing lookups: Lookups = Lookups(),
        _ plan: (Lookups, isolated Owner) async throws -> Plan
    ) async throws -> Plan {
        for _ in 0..<roundLimit {
            let result: Result<Plan, any Error>
            do { result = .success(try await plan(lookups, owner)) } catch { result = .failure(error) }
            guard lookups.miss != nil else { return try result.get() }
            try await lookups.loadMiss(on: owner)
        }
        throw exhaustion(logger)
    }

    private func loadMiss(on owner: isolated Owner) async throws {
        guard let load = exchange(&miss, with: nil) else { return }
        do { try await load(owner)(self) } catch is StoreError { throw APIError.notCommitted }
    }

    private static func exhaustion(_ logger: Logger) -> APIError {
        logger.error("a plan of \(Owner.self) still lacked data after \(roundLimit) rounds")
        return .internalFailure
    }

    private func table<Key, Value>(of lookup: Lookup<Owner, Key, Value>) -> [Key: Value?] {
        tables[ObjectIdentifier(lookup)] as? [Key: Value?] ?? [:]
    }
}
