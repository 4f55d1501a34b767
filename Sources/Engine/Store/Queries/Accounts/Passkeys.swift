import FluxCore

/// People's passkeys. Nothing in them is secret. Two-factor authentication is on while a person has one, or an authenticator app.
package struct Passkeys: Sendable {
    /// What checks a passkey's signature.
    package struct Key: Sendable {
        package let id: Snowflake
        package let userID: UserID
        package let publicKey: [UInt8]
        package let isPasswordless: Bool

        package init(id: Snowflake, userID: UserID, publicKey: [UInt8], isPasswordless: Bool) {
            self.id = id
            self.userID = userID
            self.publicKey = publicKey
            self.isPasswordless = isPasswordless
        }
    }

    /// The spent time step of a second factor without an app. No TOTP code is later.
    package static let stepWithoutApp = Int64.max

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Stores a passkey, in the transaction of `SecondFactors.add`. A known one violates `passkeys_credential_id_key`.
    package static func adding(_ key: Key, credentialID: [UInt8], signCount: Int64, transports: [String], name: String)
        -> Statement
    {
        let values: [SQLValue] = [
            .id(key.id), .id(key.userID), .bytes(credentialID), .bytes(key.publicKey), .int(signCount),
            .textArray(transports), .text(name), .bool(key.isPasswordless),
        ]
        return Statement(Queries.insert, values)
    }

    /// Lets `SecondFactors.add` replace a second factor that has no app.
    package static func makingRoomForApp(of userID: UserID) -> Statement {
        Statement(Queries.removeFactorWithoutApp, [.id(userID)])
    }

    /// A person's passkeys as the API shows them, the oldest first.
    package func list(of userID: UserID) async throws(StoreError) -> [JSON] {
        try await database.listing(Queries.list, [.id(userID)])
    }

    /// What a browser finds a person's passkeys by.
    package func credentials(of userID: UserID) async throws(StoreError) -> [(id: [UInt8], transports: [String])] {
        try await database.run(Statement(Queries.credentials, [.id(userID)])).list { row in
            (try row.bytes(0), try row.texts(1))
        }
    }

    package func find(credentialID: [UInt8]) async throws(StoreError) -> Key? {
        guard let row = try await database.run(Statement(Queries.find, [.bytes(credentialID)])).first else {
            return nil
        }
        return Key(
            id: try row.id(0), userID: try row.id(1), publicKey: try row.bytes(2), isPasswordless: try row.bool(3))
    }

    /// Notes a use. False if the passkey is gone, or if it counts its signatures and the count has not grown, as with a copy.
    package func use(_ id: Snowflake, signCount: Int64, makesPasswordless: Bool) async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.use, [.id(id), .int(signCount), .bool(makesPasswordless)]))
            .affectedCount > 0
    }

    /// Nil unless the person has this passkey.
    package func rename(_ id: Snowflake, of userID: UserID, to name: String) async throws(StoreError) -> JSON? {
        try await database.listing(Queries.rename, [.id(userID), .id(id), .text(name)]).first
    }

    /// Removes a passkey, and with the last factor the recovery codes.
    package func remove(_ id: Snowflake, of userID: UserID) async throws(StoreError) {
        try await removeFactor(Statement(Queries.remove, [.id(userID), .id(id)]), of: userID)
    }

    /// Removes the authenticator app, and with the last factor the recovery codes.
    package func removeApp(of userID: UserID) async throws(StoreError) {
        // The row stays for the recovery codes, so its secret is overwritten.
        let unknown = (0..<20).map { _ in UInt8.random(in: 0...255) }
        try await removeFactor(
            Statement(Queries.removeApp, [.id(userID), .secret(unknown, in: .secondFactor)]), of: userID)
    }

    private func removeFactor(_ removal: Statement, of userID: UserID) async throws(StoreError) {
        // The lock keeps two removals at once from each counting on the other's factor.
        try await database.transaction([
            .lockUserRow(userID, requiring: nil), removal, Statement(Queries.switchOffIfUnused, [.id(userID)]),
        ])
    }

    enum Queries {
        private static let shown = "id, name, is_passwordless AS passwordless, created_at, last_used_at"

        static let insert = PreparedQuery(
            "passkeys.insert",
            """
            INSERT INTO passkeys (id, user_id, credential_id, public_key, sign_count, transports, name, is_passwordless)
            SELECT $1, id, $3, $4, $5, $6, $7, $8 FROM users WHERE id = $2 AND NOT is_deleted_person(is_bot, username)
            """, [.int8, .int8, .bytea, .bytea, .int8, .textArray, .text, .bool])

        static let list = PreparedQuery(
            "passkeys.list", "SELECT \(shown) FROM passkeys WHERE user_id = $1 ORDER BY id", [.int8])

        static let credentials = PreparedQuery(
            "passkeys.credentials", "SELECT credential_id, transports FROM passkeys WHERE user_id = $1 ORDER BY id",
            [.int8])

        static let find = PreparedQuery(
            "passkeys.find", "SELECT id, user_id, public_key, is_passwordless FROM passkeys WHERE credential_id = $1",
            [.bytea])

        static let use = PreparedQuery(
            "passkeys.use",
            """
            UPDATE passkeys SET sign_count = $2, last_used_at = now(), is_passwordless = is_passwordless OR $3
            WHERE id = $1 AND (sign_count < $2 OR sign_count = 0)
            """, [.int8, .int8, .bool])

        static let requirePassword = PreparedQuery(
            "passkeys.requirePassword", "UPDATE passkeys SET is_passwordless = false WHERE user_id = $1", [.int8],
            repeatable: true)

        static let rename = PreparedQuery(
            "passkeys.rename", "UPDATE passkeys SET name = $3 WHERE user_id = $1 AND id = $2 RETURNING \(shown)",
            [.int8, .int8, .text], repeatable: true)

        static let remove = PreparedQuery(
            "passkeys.remove", "DELETE FROM passkeys WHERE user_id = $1 AND id = $2", [.int8, .int8])

        static let removeApp = PreparedQuery(
            "passkeys.removeApp",
            "UPDATE second_factors SET secret = $2, last_step = \(stepWithoutApp) WHERE user_id = $1", [.int8, .bytea])

        static let removeFactorWithoutApp = PreparedQuery(
            "passkeys.removeFactorWithoutApp",
            "DELETE FROM second_factors WHERE user_id = $1 AND last_step = \(stepWithoutApp)", [.int8])

        static let switchOffIfUnused = PreparedQuery(
            "passkeys.switchOffIfUnused",
            """
            WITH removed AS (
                \(removeFactorWithoutApp.sql) AND NOT EXISTS (SELECT FROM passkeys WHERE user_id = $1) RETURNING 1
            )
            UPDATE users SET mfa_enabled = false FROM removed WHERE id = $1
            """, [.int8])
    }
}
