import FluxCore

/// Reads of relationships, each from the side of one person.
public struct Relationships: Sendable {
    /// The most relationships that one call returns; a person may
    /// have 1,000 friends and as many of the others.
    public static let pageLimit = 5_000

    let database: Database

    public init(_ database: Database) { self.database = database }

    /// Returns a person's side of their relationship with a peer.
    public func find(of userID: UserID, with peerID: UserID) async throws(StoreError) -> RelationshipSide? {
        try await database.run(Statement(Queries.find, [.id(userID), .id(peerID)])).map(Self.columns.read).first
    }

    /// The friends that both have, by id, at most `limit`.
    public func mutualFriends(_ userID: UserID, _ otherID: UserID, limit: Int = 1_000) async throws(StoreError)
        -> [User]
    {
        try await database.run(
            Statement(Queries.mutualFriends, [.id(userID), .id(otherID), .int(max(0, min(limit, 1_000)))])
        ).map(User.columns.read)
    }

    static func statement(of userIDs: [UserID]) -> Statement {
        Statement(Queries.list, [.ids(userIDs), .int(pageLimit)])
    }

    static let columns = Columns<RelationshipSide> { row in
        func half(_ side: String) -> RelationshipHalf {
            RelationshipHalf(
                version: row["\(side)_version"], want: row["\(side)_want"], dismissed: row["\(side)_dismissed"],
                blocks: row["\(side)_blocks"])
        }
        return RelationshipSide(
            userID: row["user_id"], peerID: row["other_id"], kind: row["nullif(kind, 0)"], nickname: row["nickname"],
            since: row["since"], own: half("own"), peer: half("peer"))
    }

    enum Queries {
        static let list = PreparedQuery.forEach(
            "relationships.list", order: 2, [.int4],
            "SELECT \(columns) FROM relationships WHERE user_id = wanted.id ORDER BY other_id LIMIT $2")

        static let find = PreparedQuery(
            "relationships.find",
            "SELECT \(columns) FROM relationships WHERE user_id = $1 AND other_id = $2", [.int8, .int8])

        static let mutualFriends = PreparedQuery(
            "relationships.mutualFriends",
            """
            SELECT \(User.columns) FROM relationships a
                JOIN relationships b ON b.other_id = a.other_id AND b.user_id = $2 AND b.kind = 1
                JOIN users u ON u.id = a.other_id
            WHERE a.user_id = $1 AND a.kind = 1 ORDER BY a.other_id LIMIT $3
            """, [.int8, .int8, .int4])
    }
}

extension Relationship.Kind: ColumnValue { static let sample = friend }
