import FluxCommands
import FluxCore
import FluxStore

/// Retention of messages and files, by guild and channel (docs/api/retention.md).
package struct RetentionFeature: Feature {
    package let tag = "Moderation"
    private let services: Services
    private let database: Database

    package init(services: Services, database: Database) {
        self.services = services
        self.database = database
    }

    package var jobs: [Job] { [ExpiryJob(owners: services.owners, database: database).job] }

    package var routes: [Route] {
        Route(
            .put, "/guilds/{guild}/retention", "Set a guild's retention", access: .user, limit: .guildChange,
            body: .retention, response: .guild, needs: .administrator,
            notes: "A policy with neither age removes the guild's policy."
        ) { try await services.perform(.setRetention(nil), on: $0.id("guild"), $0, body: $0.retention()) }
        Route(
            .get, "/guilds/{guild}/retention/preview", "Count what a retention would delete", access: .user,
            limit: .guildChange, query: .proposedRetention, response: .retentionPreview, needs: .administrator,
            notes: "It stops at 100,000, and `exact` is then false."
        ) { request in
            let guild = try request.id("guild")
            try await services.access(of: request.caller.userID, in: guild).require(.administrator)
            return .json(try await preview(request))
        }
        Route(
            .put, "/channels/{channel}/retention", "Set a channel's retention", access: .user, limit: .guildChange,
            body: .retention, response: .channel, needs: .administrator,
            notes: "A policy with neither age keeps everything."
        ) { request in
            let id = try request.id("channel")
            return try await services.performInGuild(of: id, request, body: request.retention(), .setRetention(id))
        }
        Route(
            .delete, "/channels/{channel}/retention", "Let a channel follow its guild's retention", access: .user,
            limit: .guildChange, response: .channel, needs: .administrator
        ) { request in
            let id = try request.id("channel")
            return try await services.performInGuild(of: id, request, .setRetention(id))
        }
    }

    /// Counts for the policy in a request's query. The caller has checked access.
    func preview(_ request: APIRequest) async throws -> JSON {
        let query = try request.conditions("channel_id", "message_seconds", "file_seconds", "keep_pinned")
        let (guild, channel) = (try request.id("guild"), try query.snowflake("channel_id"))
        if let channel, try await services.owners.guild(of: channel) != guild { throw APIError.unknownChannel }
        let proposed = Retention(
            messageSeconds: try query.integer("message_seconds", in: Retention.seconds),
            fileSeconds: try query.integer("file_seconds", in: Retention.seconds),
            keepsPinned: try query.flag("keep_pinned") ?? true)
        let count = try await ExpiredMessages(
            Retention(json: proposed.json), in: channel, of: guild, at: .now(), database
        ).count()
        return [
            "messages": JSON(count.messages), "files": JSON(count.files),
            "exact": .bool(max(count.messages, count.files) < ExpiredMessages.countLimit),
        ]
    }
}

extension APIRequest {
    /// The policy in the body. It is never null, which the guild would take for a removal.
    func retention() async throws -> JSON { try Retention(json: await json()).json }
}

extension Schema {
    static let retention = named(
        "Retention",
        ["message_seconds?": .nullable(.seconds), "file_seconds?": .nullable(.seconds), "keep_pinned?": .bool])
    static let proposedRetention: Schema = [
        "channel_id?": .id, "message_seconds?": .seconds, "file_seconds?": .seconds, "keep_pinned?": .bool,
    ]
    static let retentionPreview: Schema = ["messages": .integer, "files": .integer, "exact": .bool]
}
