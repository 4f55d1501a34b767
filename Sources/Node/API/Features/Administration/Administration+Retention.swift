import FluxCommands
import FluxCore

extension Administration {
    @RouteBuilder var retentionRoutes: [Route] {
        let policies: Schema = [
            "retention": .nullable(.retention), "channels": .list(["id": .id, "name": .text, "retention": .retention]),
        ]
        admin(.get, "/admin/guilds/{guild}/retention", "Get a hosted guild's retention", response: policies) {
            try await retention($0)
        }
        admin(
            .get, "/admin/guilds/{guild}/retention/preview", "Count what a hosted guild's retention would delete",
            query: .proposedRetention, response: .retentionPreview
        ) { request in
            _ = try await guild(request)
            return try await RetentionFeature(services: services, database: system.database).preview(request)
        }
        admin(
            .put, "/admin/guilds/{guild}/retention", "Set a hosted guild's retention", body: .retention,
            response: policies
        ) {
            try await setRetention($0.retention(), in: nil, $0)
        }
        admin(
            .put, "/admin/guilds/{guild}/channels/{channel}/retention", "Set a hosted channel's retention",
            body: .retention,
            response: policies
        ) { try await setRetention($0.retention(), in: $0.id("channel"), $0) }
        admin(
            .delete, "/admin/guilds/{guild}/channels/{channel}/retention",
            "Let a hosted channel follow its guild's retention",
            response: policies
        ) { try await setRetention(.null, in: $0.id("channel"), $0) }
    }

    private func setRetention(_ body: JSON, in channel: ChannelID?, _ request: APIRequest) async throws -> JSON {
        try await performAsOwner(.setRetention(channel), body: body, request)
        return try await retention(request)
    }

    private func retention(_ request: APIRequest) async throws -> JSON {
        let guild = try JSON.parse(await performAsOwner(.get(withCounts: false), request).body)
        let channels = try JSON.parse(await performAsOwner(.listChannels, request).body).arrayValue ?? []
        let own = channels.filter { $0["retention"] != .none }.map { $0.keeping(["id", "name", "retention"]) }
        return ["retention": guild["retention"] ?? .null, "channels": .array(own)]
    }
}
