import FluxCore
import FluxStore
import NIOConcurrencyHelpers
import Synchronization

/// The node's copy of people's public faces, for messages of those who are not in the conversation (any more).
///
/// Bounded; an entry is asked for again after a minute, in case the node has missed the announcement of a change.
final class UserCache: Sendable {
    static let lifetime: Duration = .seconds(60)

    private struct Entry {
        let user: User
        let readAt: ContinuousClock.Instant
        /// The user object, once a page of history has shown it.
        var encoded: [UInt8]?
    }

    private let entries = NIOLockedValueBox(GenerationCache<UserID, Entry>(generationLimit: 50_000))
    private let changes = Atomic<UInt64>(0)
    private let store: Users
    private let lookups: BatchLoader<UserID, User>

    init(database: Database) {
        let store = Users(database)
        self.store = store
        lookups = BatchLoader { ids throws(StoreError) in try await store.batch(ids) }
    }

    /// Grows when a user that it has given out may have changed.
    var version: UInt64 { changes.load(ordering: .relaxed) }

    /// A face that is at hand and not older than a minute.
    func cached(_ id: UserID) -> User? {
        entries.withLockedValue { entries in
            guard let entry = entries.find(id), .now - entry.readAt < Self.lifetime else { return nil }
            return entry.user
        }
    }

    func contains(_ id: UserID) -> Bool { cached(id) != nil }

    /// Those of the users that are cached. Each is encoded only once.
    func encoded(_ ids: Set<UserID>) -> EncodedUsers {
        var found = EncodedUsers(capacity: ids.count)
        let oldest = ContinuousClock.now - Self.lifetime
        entries.withLockedValue { entries in
            for id in ids {
                guard let entry = entries.find(id), entry.readAt > oldest else { continue }
                let encoded = found.add(entry.user, encoded: entry.encoded)
                if entry.encoded == nil {
                    entries.insert(Entry(user: entry.user, readAt: entry.readAt, encoded: encoded), for: id)
                }
            }
        }
        return found
    }

    /// Those of the users that exist.
    nonisolated(nonsending) func users(_ ids: some Sequence<UserID>) async throws(StoreError) -> [UserID: User] {
        var found = [UserID: User](minimumCapacity: ids.underestimatedCount)
        var missing: Set<UserID> = []
        let start = ContinuousClock.now
        let oldest = start - Self.lifetime
        entries.withLockedValue { entries in
            for id in ids {
                if let entry = entries.find(id), entry.readAt > oldest {
                    found[id] = entry.user
                } else {
                    missing.insert(id)
                }
            }
        }
        guard !missing.isEmpty else { return found }
        // One alone may be one of many that are asked for at this moment; several are a batch already.
        let read: [UserID: User]
        if missing.count == 1, let id = missing.first {
            read = try await lookups.value(of: id).map { [id: $0] } ?? [:]
        } else {
            read = try await store.batch(Array(missing))
        }
        remember(read.values, asOf: start)
        found.merge(read) { _, newer in newer }
        return found
    }

    func user(_ id: UserID) async throws(StoreError) -> User? { try await users([id])[id] }

    /// Reads an account that is known to have changed.
    func reload(_ id: UserID) async throws(StoreError) -> User? {
        let start = ContinuousClock.now
        guard let user = try await lookups.value(of: id) else { return nil }
        remember([user], asOf: start)
        return cached(id) ?? user
    }

    func forgetAll() {
        entries.withLockedValue { $0.removeAll { _ in true } }
        changes.wrappingAdd(1, ordering: .relaxed)
    }

    /// An import may have given them pictures.
    func forgetPlaceholders() {
        entries.withLockedValue { $0.removeAll(where: \.user.isPlaceholder) }
        changes.wrappingAdd(1, ordering: .relaxed)
    }

    /// Takes in what is known to be the newest state at a moment, unless a later one is cached.
    func remember(_ users: some Sequence<User>, asOf moment: ContinuousClock.Instant = .now) {
        entries.withLockedValue { entries in
            for user in users {
                if let known = entries.find(user.id) {
                    // A read that began before a deletion may end after it.
                    if known.readAt > moment || known.user.isDeleted && !user.isDeleted { continue }
                    if known.user != user { changes.wrappingAdd(1, ordering: .relaxed) }
                }
                entries.insert(Entry(user: user, readAt: moment), for: user.id)
            }
        }
    }
}
