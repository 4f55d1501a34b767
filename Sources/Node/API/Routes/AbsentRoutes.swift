import FluxCore
import FluxRealtime
import HTTPTypes

/// Routes for features that this server lacks but libraries request unprompted: webhooks, stickers, scheduled events, sounds, threads. They
/// answer an empty list to those who may see it; a 404 makes a library give up.
struct AbsentRoutes {
    let services: Services

    private static let sounds: JSON = ["items": []]
    private static let threads: JSON = ["threads": [], "members": [], "has_more": false]

    /// Lists of a guild, with what one has to be allowed to there.
    private static let ofGuild: [(path: String, needed: Permissions, answer: JSON)] = [
        ("stickers", [], []), ("soundboard-sounds", [], sounds), ("scheduled-events", [], []),
        ("regions", [], []), ("threads/active", [], ["threads": [], "members": []]), ("templates", .manageGuild, []),
        ("integrations", .manageGuild, []), ("auto-moderation/rules", .manageGuild, []),
        ("vanity-url", .manageGuild, ["code": nil, "uses": 0]), ("webhooks", .manageWebhooks, []),
    ]

    /// Lists of a channel.
    private static let ofChannel: [(path: String, needed: Permissions, answer: JSON)] = [
        ("webhooks", .manageWebhooks, []), ("threads/archived/public", [], threads),
        ("threads/archived/private", .manageThreads, threads), ("users/@me/threads/archived/private", [], threads),
    ]

    /// Lists that belong to nobody, or to the caller.
    private static let general: [(path: String, access: Access, answer: JSON)] = [
        ("/voice/regions", .user, []), ("/sticker-packs", .user, ["sticker_packs": []]),
        ("/soundboard-default-sounds", .user, []), ("/users/@me/connections", .person, []),
    ]

    func register(in routes: RouteTable) {
        let services = services
        for (path, access, answer) in Self.general { routes.add(.get, path, access: access) { _ in .json(answer) } }
        for (path, needed, answer) in Self.ofGuild {
            routes.add(.get, "/guilds/{guild}/\(path)", access: .user) { call in
                try await require(needed, in: call.id("guild"), call)
                return .json(answer)
            }
        }
        for (path, needed, answer) in Self.ofChannel {
            routes.add(.get, "/channels/{channel}/\(path)", access: .user) { call in
                let channel = try call.id("channel")
                _ = try await services.channelReply(.get, on: channel, call)
                if let guild = try await services.owners.guild(of: channel) {
                    try await require(needed, in: guild, call)
                }
                return .json(answer)
            }
        }
    }

    /// Refuses strangers, and members who lack a permission in the guild as a whole.
    private func require(_ needed: Permissions, in guild: GuildID, _ call: Call) async throws {
        let summary = try await services.guildReply(.summary(withCounts: false), on: guild, call).body
        guard !needed.isEmpty else { return }
        let held = try JSON.parse(summary)["permissions"].flatMap { Permissions(json: $0) }
        guard held?.isSuperset(of: needed) == true else { throw APIError.missingPermissions }
    }
}
