import FluxCore

/// Reads the options that members have chosen. An option may have been deleted since.
package struct OnboardingResponses: Sendable {
    private let database: Database

    package init(_ database: Database) { self.database = database }

    package func optionIDs(of userID: UserID, in guildID: GuildID) async throws(StoreError) -> [Snowflake] {
        try await database.run(Statement(Self.find, [.id(guildID), .id(userID)])).first?.ids(0) ?? []
    }

    /// A person's answers in all their guilds.
    package func all(of userID: UserID) async throws(StoreError) -> [GuildID: [Snowflake]] {
        try await database.run(Statement(Self.ofUser, [.id(userID)])).byID { try $0.ids(1) }
    }

    private static let find = PreparedQuery(
        "onboardingResponses.find", "SELECT option_ids FROM onboarding_responses WHERE guild_id = $1 AND user_id = $2",
        [.int8, .int8])

    private static let ofUser = PreparedQuery(
        "onboardingResponses.ofUser",
        """
        SELECT guild_id, r.option_ids FROM members m JOIN onboarding_responses r USING (guild_id, user_id)
        WHERE m.user_id = $1
        """, [.int8])
}
