import FluxCore

/// What people have allowed applications, and the codes that tell an application so. Codes and tokens are deleted with their grant.
public struct OAuthGrants: Sendable {
    /// The most applications that a person may have authorised.
    public static let perPerson = 200
    /// The most codes of one grant. A further one replaces the oldest.
    public static let codesPerGrant = 20
    public static let codeSeconds = 600

    /// One application of a person's list.
    public struct Grant: Sendable {
        public let application: Application
        public let scopes: Set<OAuthScope>
        public let createdAt: Timestamp
    }

    /// What an authorisation code stands for.
    public struct Code: Sendable {
        public var userID: UserID
        public var applicationID: ApplicationID
        public var scopes: Set<OAuthScope>
        public var redirectURI: String
        /// Whether the request named the redirect, so that the exchange has to.
        public var namesRedirect: Bool
        /// PKCE's, by the method S256.
        public var challenge: String?
        /// The guild that the bot was added to.
        public var guildID: GuildID?
        public var webhookID: WebhookID?

        public init(
            userID: UserID, applicationID: ApplicationID, scopes: Set<OAuthScope>, redirectURI: String,
            namesRedirect: Bool, challenge: String?, guildID: GuildID?, webhookID: WebhookID?
        ) {
            (self.userID, self.applicationID, self.scopes) = (userID, applicationID, scopes)
            (self.redirectURI, self.namesRedirect, self.challenge) = (redirectURI, namesRedirect, challenge)
            (self.guildID, self.webhookID) = (guildID, webhookID)
        }
    }

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// A person's grants, the newest first.
    public func list(of userID: UserID) async throws(StoreError) -> [Grant] {
        try await database.run(Statement(Queries.list, [.id(userID)])).map { row throws(StoreError) in
            Grant(
                application: try Applications.columns.read(row), scopes: Set(names: try row.texts("scopes")),
                createdAt: try row.timestamp("granted_at"))
        }
    }

    /// What a person has allowed an application; empty without a grant.
    public func scopes(of userID: UserID, for id: ApplicationID) async throws(StoreError) -> Set<OAuthScope> {
        Set(names: try await database.run(Statement(Queries.scopes, [.id(userID), .id(id)])).first?.texts(0) ?? [])
    }

    /// Whether `issue` would stay within the person's limit.
    public func hasRoom(_ userID: UserID, for id: ApplicationID) async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.hasRoom, [.id(userID), .id(id)])).first?.bool(0) ?? false
    }

    /// Adds the code's scopes to its grant and stores the code. False beyond the limit, or if the person or the application is gone.
    public func issue(_ code: Code, hash: [UInt8], by login: LoginID? = nil) async throws(StoreError) -> Bool {
        let grant: [SQLValue] = [.id(code.userID), .id(code.applicationID)]
        let scopes = SQLValue.scopes(code.scopes)
        let details: [SQLValue] = [
            scopes, .bytes(hash), .text(code.redirectURI), .bool(code.namesRedirect), .text(code.challenge),
            .id(code.guildID), .id(code.webhookID),
        ]
        let answers = try await database.transaction([
            .lockUserRow(code.userID, requiring: login), Statement(Queries.issue, grant + details),
            Statement(Queries.trimCodes, grant),
        ])
        return answers[1].affectedCount > 0
    }

    /// A code that has not expired, used or not. Nil while its person is locked.
    public func code(_ hash: [UInt8]) async throws(StoreError) -> Code? {
        try await database.run(Statement(Queries.code, [.bytes(hash)])).first.map(Self.columns.read)
    }

    /// Ends a grant. False if there was none.
    public func delete(of userID: UserID, for id: ApplicationID) async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.delete, [.id(userID), .id(id)])).affectedCount > 0
    }

    static let columns = Columns<Code> { row in
        Code(
            userID: row["user_id"], applicationID: row["application_id"], scopes: Set(names: row["scopes"] as [String]),
            redirectURI: row["redirect_uri"], namesRedirect: row["names_redirect"], challenge: row["challenge"],
            guildID: row["guild_id"], webhookID: row["webhook_id"])
    }

    enum Queries {
        /// The grant of $1 and $2, or its codes or tokens.
        static let ofGrant = "user_id = $1 AND application_id = $2"
        private static let room =
            "(SELECT count(*) FROM oauth_grants WHERE user_id = $1 AND application_id <> $2) < \(perPerson)"

        static let list = PreparedQuery(
            "oauthGrants.list",
            """
            SELECT \(Applications.columns), scopes, granted_at FROM applications
            JOIN (SELECT application_id AS id, scopes, created_at AS granted_at FROM oauth_grants WHERE user_id = $1) g USING (id)
            ORDER BY granted_at DESC
            """, [.int8])

        static let scopes = PreparedQuery(
            "oauthGrants.scopes", "SELECT scopes FROM oauth_grants WHERE \(ofGrant)", [.int8, .int8])

        static let hasRoom = PreparedQuery("oauthGrants.hasRoom", "SELECT \(room)", [.int8, .int8])

        // The row locks make a deletion of the account or the application come wholly before or after this.
        static let issue = PreparedQuery(
            "oauthGrants.issue",
            """
            WITH granted AS (
                INSERT INTO oauth_grants AS g (user_id, application_id, scopes)
                SELECT u.id, a.id, $3 FROM users u, applications a
                WHERE u.id = $1 AND a.id = $2 AND NOT is_deleted_person(u.is_bot, u.username) AND \(room)
                FOR SHARE OF u FOR KEY SHARE OF a
                ON CONFLICT (user_id, application_id) DO UPDATE SET scopes = ARRAY(SELECT DISTINCT unnest(g.scopes || $3))
                RETURNING 1
            )
            INSERT INTO oauth_codes (
                user_id, application_id, scopes, hash, redirect_uri, names_redirect, challenge, guild_id, webhook_id, expires_at)
            SELECT $1, $2, $3, $4, $5, $6, $7, $8, $9, now() + interval '\(codeSeconds) seconds' FROM granted
            """, [.int8, .int8, .textArray, .bytea, .text, .bool, .text, .int8, .int8])

        static let trimCodes = PreparedQuery(
            "oauthCodes.trim",
            """
            DELETE FROM oauth_codes WHERE hash = ANY (ARRAY(
                SELECT hash FROM oauth_codes WHERE \(ofGrant) ORDER BY expires_at DESC OFFSET \(codesPerGrant)))
            """, [.int8, .int8])

        static let code = PreparedQuery(
            "oauthCodes.find",
            """
            SELECT \(columns) FROM oauth_codes c
            WHERE hash = $1 AND expires_at > now() AND NOT EXISTS (SELECT FROM account_locks l WHERE l.user_id = c.user_id)
            """, [.bytea])

        static let deleteOfPerson = PreparedQuery(
            "oauthGrants.deleteOfPerson", "DELETE FROM oauth_grants WHERE user_id = $1", [.int8])

        static let delete = PreparedQuery(
            "oauthGrants.delete", "DELETE FROM oauth_grants WHERE \(ofGrant)", [.int8, .int8])
    }
}

extension SQLValue {
    static func scopes(_ scopes: Set<OAuthScope>) -> SQLValue { .textArray(scopes.names) }
}
