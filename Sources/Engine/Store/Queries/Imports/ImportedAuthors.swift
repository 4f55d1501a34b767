import FluxCore

/// A person or bot that came with an import.
public struct ImportedAuthor: Sendable {
    /// The placeholder.
    public var user: User
    /// The username in the export.
    public var name: String
    public var roles: [RoleID]
    public var messageCount = 0

    public init(user: User, name: String, roles: [RoleID]) {
        self.user = user
        self.name = name
        self.roles = roles
    }

    /// Reads `ImportedAuthors.columns`.
    fileprivate init(_ row: Row) throws(StoreError) {
        self.init(user: try UserRow.read(row), name: try row.text("former_name"), roles: try row.ids("roles"))
        messageCount = try row.integer("message_count")
    }
}

/// The imported authors of one guild, and members' claims to them.
public struct ImportedAuthors: Sendable {
    private let database: Database
    private let guild: SQLValue

    public init(of guild: GuildID, in database: Database) {
        self.database = database
        self.guild = .id(guild)
    }

    /// Everybody, bots and claimed authors too, each with whether they were claimed.
    public func all() async throws(StoreError) -> [(author: ImportedAuthor, isClaimed: Bool)] {
        try await database.run(Statement(Self.all, [guild])).map { row throws(StoreError) in
            (try ImportedAuthor(row), try row.bool("is_claimed"))
        }
    }

    /// The unclaimed people with `text` in one of their names, those who wrote most first.
    public func unclaimed(matching text: String, limit: Int) async throws(StoreError) -> [ImportedAuthor] {
        try await database.run(Statement(Self.unclaimed, [guild, .text(text), .int(limit)])).map(ImportedAuthor.init)
    }

    /// Up to 1,000 waiting claims, of one member or of all.
    public func claims(of claimant: UserID?) async throws(StoreError) -> [(author: ImportedAuthor, claimant: UserID)] {
        try await database.run(Statement(Self.claims, [guild, .id(claimant)])).map { row throws(StoreError) in
            (try ImportedAuthor(row), try row.id("claimant_id"))
        }
    }

    /// Replaces the member's waiting claim. Returns false if the author cannot be claimed.
    public func claim(_ author: UserID, by claimant: UserID) async throws(StoreError) -> Bool {
        try await database.run(Statement(Self.claim, [guild, .id(author), .id(claimant)])).affectedCount > 0
    }

    public func dropClaim(_ author: UserID, by claimant: UserID) async throws(StoreError) {
        try await database.run(Statement(Self.drop, [guild, .id(author), .id(claimant)]))
    }

    /// Confirms a claim and drops its rivals. A repeat has the same answer.
    /// - Returns: the author's rights; nil if there is no such claim.
    public func confirm(
        _ author: UserID, by claimant: UserID
    ) async throws(StoreError) -> (roles: [RoleID], overwrites: [(ChannelID, Overwrite)])? {
        let answers = try await database.transaction([
            Statement(Self.confirm, [guild, .id(author), .id(claimant)]),
            Statement(Self.overwrites, [guild, .id(author)]),
        ])
        guard let roles = try answers[0].first?.ids(0) else { return nil }
        return (roles, try answers[1].map { row throws(StoreError) in try OverwriteRow.read(row) })
    }

    private static let columns = "\(UserRow.columns), a.name AS former_name, a.roles, a.message_count"
    private static let authors = "imported_authors a JOIN users u ON u.id = a.user_id AND a.guild_id = $1"

    private static let all = PreparedQuery(
        "importedAuthors.all", "SELECT \(columns), a.claimed_by IS NOT NULL AS is_claimed FROM \(authors)", [.int8])

    private static let unclaimed = PreparedQuery(
        "importedAuthors.unclaimed",
        """
        SELECT \(columns) FROM \(authors)
        WHERE a.claimed_by IS NULL AND NOT u.is_bot AND strpos(lower(concat(a.name, ' ', u.global_name)), lower($2)) > 0
        ORDER BY a.message_count DESC, a.user_id LIMIT $3
        """, [.int8, .text, .int4])

    private static let claims = PreparedQuery(
        "importedAuthors.claims",
        """
        SELECT \(columns), c.claimant_id FROM \(authors) JOIN author_claims c ON c.guild_id = $1 AND c.author_id = a.user_id
        WHERE a.claimed_by IS NULL AND ($2 IS NULL OR c.claimant_id = $2) ORDER BY a.user_id, c.claimant_id LIMIT 1000
        """, [.int8, .int8])

    private static let claim = PreparedQuery(
        "importedAuthors.claim",
        """
        INSERT INTO author_claims (guild_id, author_id, claimant_id)
        SELECT $1, $2, $3 FROM \(authors) WHERE a.user_id = $2 AND a.claimed_by IS NULL AND NOT u.is_bot
            AND EXISTS (SELECT FROM members WHERE guild_id = $1 AND user_id = $3 FOR KEY SHARE)
        ON CONFLICT (guild_id, claimant_id) DO UPDATE SET author_id = $2
        """, [.int8, .int8, .int8], repeatable: true)

    private static let drop = PreparedQuery(
        "importedAuthors.drop", "DELETE FROM author_claims WHERE guild_id = $1 AND author_id = $2 AND claimant_id = $3",
        [.int8, .int8, .int8], repeatable: true)

    private static let confirm = PreparedQuery(
        "importedAuthors.confirm",
        """
        WITH won AS (
            UPDATE imported_authors SET claimed_by = $3, is_moving = is_moving OR claimed_by IS NULL
            WHERE guild_id = $1 AND user_id = $2 AND (claimed_by = $3 OR claimed_by IS NULL
                AND EXISTS (SELECT FROM author_claims WHERE guild_id = $1 AND author_id = $2 AND claimant_id = $3))
            RETURNING roles
        ), dropped AS (DELETE FROM author_claims WHERE guild_id = $1 AND author_id = $2 AND EXISTS (SELECT FROM won))
        SELECT roles FROM won
        """, [.int8, .int8, .int8], repeatable: true)

    private static let overwrites = PreparedQuery(
        "importedAuthors.overwrites",
        "SELECT \(OverwriteRow.columns) FROM overwrites o WHERE o.guild_id = $1 AND o.target_id = $2", [.int8, .int8])
}
