import FluxCore

/// The pictures that an import has seen at the source and not brought. Only these may a later import set.
package struct MissingPictures: Sendable {
    private let guild: GuildID
    private let database: Database

    package init(of guild: GuildID, in database: Database) { (self.guild, self.database) = (guild, database) }

    /// Those whose place exists and is still empty.
    package func all() async throws(StoreError) -> Set<GuildPicture> {
        let pictures = try await database.run(Statement(Self.all, [.id(guild)])).list { row -> GuildPicture? in
            guard let kind = GuildPicture.Kind(rawValue: Int(try row.int(0))) else { return nil }
            return GuildPicture(kind, of: try row.id(1))
        }
        return Set(pictures.compactMap(\.self))
    }

    /// Lists pictures until `settle` finds them in their place.
    package func expect(_ pictures: [GuildPicture]) -> Statement { Statement(Self.expect, values(pictures)) }

    /// Forgets those whose place is filled or deleted, so that removing a picture later is final.
    /// - Parameter gone: those that the source no longer has.
    package func settle(gone: [GuildPicture] = []) -> Statement { Statement(Self.settle, values(gone)) }

    private func values(_ pictures: [GuildPicture]) -> [SQLValue] {
        [.id(guild), .intArray(pictures.map { Int64($0.kind.rawValue) }), .ids(pictures.map(\.id))]
    }

    private static let listed = "imported_ids i WHERE i.guild_id = $1 AND i.kind BETWEEN 5 AND 9"
    private static let isEmpty = """
        CASE i.kind
            WHEN 8 THEN EXISTS (SELECT FROM roles r WHERE r.guild_id = $1 AND r.id = i.id AND r.icon IS NULL
                AND coalesce(r.unicode_emoji, '') = '')
            WHEN 9 THEN EXISTS (SELECT FROM guild_events e WHERE e.guild_id = $1 AND e.id = i.id AND e.image IS NULL)
            ELSE EXISTS (SELECT FROM guilds g WHERE g.id = $1
                AND CASE i.kind WHEN 5 THEN g.icon WHEN 6 THEN g.splash ELSE g.banner END IS NULL)
        END
        """

    private static let all = PreparedQuery(
        "missingPictures.all", "SELECT i.kind::bigint, i.id FROM \(listed) AND \(isEmpty)", [.int8])

    private static let expect = PreparedQuery(
        "missingPictures.expect", "INSERT INTO imported_ids SELECT $1, * FROM unnest($2, $3) ON CONFLICT DO NOTHING",
        [.int8, .int8Array, .int8Array])

    private static let settle = PreparedQuery(
        "missingPictures.settle",
        "DELETE FROM \(listed) AND (NOT \(isEmpty) OR (i.kind, i.id) IN (SELECT * FROM unnest($2, $3)))",
        [.int8, .int8Array, .int8Array])
}
