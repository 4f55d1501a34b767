import FluxCore

/// One step of a prune. The edge reads from Postgres who has been inactive, and the guild decides which of them may be removed.
public struct PruneBatch: Sendable, Equatable {
    /// The most members of one step, and so of one transaction and one audit entry.
    public static let limit = 1_000
    public static let permissions: Permissions = [.manageGuild, .kickMembers]

    public let days: Int
    /// Members with any other role stay.
    public let roles: [RoleID]
    public var inactive: [UserID] = []

    /// Reads `days` and `include_roles`. The reader gathers the complaints.
    public init(_ reader: inout BodyReader) {
        days = reader.integer("days", in: 1...30).value ?? 7
        roles = reader.snowflakes("include_roles", count: 0...100).value ?? []
    }

    /// Reads `json` back.
    package init(json: JSON) throws(APIError) {
        var reader = BodyReader(json)
        self.init(&reader)
        inactive = reader.snowflakes("inactive", count: 0...Self.limit).value ?? []
        try reader.finish()
    }

    /// The body of `GuildOperation.prune`.
    public var json: JSON {
        [
            "days": JSON(days), "include_roles": .array(roles.map { JSON($0) }),
            "inactive": .array(inactive.map { JSON($0) }),
        ]
    }
}
