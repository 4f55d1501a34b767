import FluxCore
import NIOConcurrencyHelpers

/// A node's lists of the mentions of roles and `@everyone`, which all members of a guild share.
///
/// The guild's owner raises its version after each commit that may change these mentions (`MentionChanges`). A snapshot
/// names the current version, and the cache never answers with an older one. Postgres counts for archived threads, and
/// beyond the first 20,000 mentions of a user or role (`ReadStateRequest`).
package final class MentionCache: Sendable {
    /// A guild's owner raises it after each commit that may have changed the lists.
    package struct Version: Sendable, Hashable {
        package let epoch: Epoch
        package var number: UInt64

        package init(epoch: Epoch, number: UInt64) { (self.epoch, self.number) = (epoch, number) }

        func covers(_ other: Version) -> Bool { (epoch, number) >= (other.epoch, other.number) }
    }

    package struct Key: Sendable, Hashable {
        /// A role. The guild's id stands for `@everyone`.
        package let target: Snowflake
        /// Nil bypasses the cache.
        let version: Version?
    }

    /// Bounded in rows. Each list counts as ten more.
    private let entries = NIOLockedValueBox(
        GenerationCache<Snowflake, (version: Version, list: MentionList)>(generationLimit: 500_000) {
            $0.list.messages.count + 10
        })

    package init() {}

    /// The cached lists by target, and the keys of the others.
    package func find(_ keys: [Key]) -> (lists: [Snowflake: MentionList], missing: [Key]) {
        entries.withLockedValue { entries in
            var (lists, missing) = ([Snowflake: MentionList](), [Key]())
            for key in keys {
                if let entry = entries.find(key.target), key.version.map(entry.version.covers) == true {
                    lists[key.target] = entry.list
                } else {
                    missing.append(key)
                }
            }
            return (lists, missing)
        }
    }

    /// The list must have been read after the owner named the key's version.
    package func insert(_ list: MentionList, for key: Key) {
        guard let version = key.version else { return }
        entries.withLockedValue { entries in
            guard entries.find(key.target)?.version.covers(version) != true else { return }
            entries.insert((version, list), for: key.target)
        }
    }

    /// Reads the lists that are not cached. Every caller gets all of them.
    package func load(_ requests: [[Key]], from database: Database) async throws(StoreError)
        -> [[Key]: [Snowflake: MentionList]]
    {
        var (lists, missing) = find(Array(Set(requests.joined())))
        if !missing.isEmpty {
            let statement = Statement(Self.query, [.ids(Set(missing.map(\.target)))])
            for (target, rows) in try await database.lookUp(statement).byWanted() {
                lists[target] = try MentionList.columns.read(rows[0])
            }
            for key in missing { if let list = lists[key.target] { insert(list, for: key) } }
        }
        return Dictionary(requests.map { ($0, lists) }) { first, _ in first }
    }

    /// An imported `@everyone` has the target 0, which all guilds share.
    private static let selection = """
        (\(MentionList.selection(of: "wanted.id")) ORDER BY 1, 2 LIMIT \(MentionList.limit))
        UNION ALL
        SELECT m.* FROM channels c CROSS JOIN LATERAL (
            \(MentionList.selection(of: "0")) AND channel_id <= c.id AND (channel_id, message_id) > (c.id, 0)
            ORDER BY 1, 2 LIMIT \(MentionList.limit)) m
        WHERE c.guild_id = wanted.id AND NOT c.is_unloaded AND EXISTS (SELECT FROM mentions WHERE target_id = 0)
        """

    static let query = PreparedQuery.forEach(
        "mentions.ofRoles", order: nil, [], "SELECT \(MentionList.columns) FROM \(MentionList.aggregate(selection))")
}
