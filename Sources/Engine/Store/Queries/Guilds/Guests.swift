import FluxCore

/// Finds the members who came by a temporary invite.
package struct Guests: Sendable {
    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// The guilds that have any.
    package func guilds() async throws(StoreError) -> [GuildID] {
        try await database.run(Statement(Queries.guilds)).list { try $0.id(0) }
    }

    enum Queries {
        static let guilds = PreparedQuery(
            "guests.guilds", "SELECT DISTINCT guild_id FROM members WHERE flags & \(Member.guest) <> 0")
    }
}
