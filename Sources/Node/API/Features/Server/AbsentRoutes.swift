import FluxCommands
import FluxCore
import HTTPTypes

/// Routes for features that this server lacks but libraries request unprompted: stickers, scheduled events and sounds. They
/// answer an empty list to those who may see it; a 404 makes a library give up.
struct AbsentRoutes {
    let services: Services

    private static let sounds: JSON = ["items": []]

    /// Lists of a guild, with what one has to be allowed to there.
    private static let ofGuild: [(path: String, needed: Permissions, response: JSON)] = [
        ("stickers", [], []), ("soundboard-sounds", [], sounds), ("scheduled-events", [], []),
        ("regions", [], []), ("templates", .manageGuild, []),
        ("integrations", .manageGuild, []),
        ("vanity-url", .manageGuild, ["code": nil, "uses": 0]),
    ]

    /// Lists that belong to nobody, or to the caller.
    private static let general: [(path: String, access: Access, response: JSON)] = [
        ("/voice/regions", .user, []), ("/sticker-packs", .user, ["sticker_packs": []]),
        ("/soundboard-default-sounds", .user, []), ("/users/@me/connections", .person, []),
    ]

    func register(in routes: RouteTable) {
        for (path, access, response) in Self.general { routes.add(.get, path, access: access) { _ in .json(response) } }
        for (path, needed, response) in Self.ofGuild {
            routes.add(.get, "/guilds/{guild}/\(path)", access: .user) { request in
                try await require(needed, in: request.id("guild"), request)
                return .json(response)
            }
        }
    }

    /// Refuses strangers, and members who lack a permission in the guild as a whole.
    private func require(_ needed: Permissions, in guild: GuildID, _ request: APIRequest) async throws {
        let summary = try await services.guildReply(.summary(withCounts: false), on: guild, request)
        guard try GuildSummaryReply(summary).permissions.isSuperset(of: needed) else {
            throw APIError.missingPermissions
        }
    }
}
