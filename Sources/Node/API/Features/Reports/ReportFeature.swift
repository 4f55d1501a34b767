import FluxCommands
import FluxCore
import FluxStore

/// Making a report, and a guild's queue of them (docs/api/reports.md).
public struct ReportFeature: Feature {
    private enum Category: String, CaseIterable {
        case spam, harassment, illegal, other
    }

    /// The fields of a message that a report keeps.
    private static let copied = [
        "content", "timestamp", "attachments", "embeds", "components", "message_snapshots", "poll", "sticker_items",
    ]
    private static let blank: JSON = ["content": "", "attachments": [], "embeds": [], "components": []]

    public let tag = "Moderation"
    private let service: ReportService
    private let services: Services
    private let threads: Threads

    public init(services: Services, database: Database) {
        service = ReportService(database, services: services)
        self.services = services
        threads = Threads(database)
    }

    public var jobs: [Job] {
        [Job("reports.purge", every: .seconds(3_600)) { try await service.reports.purge() }]
    }

    public var routes: [Route] {
        Route(
            .post, "/channels/{channel}/messages/{message}/reports", "Report a message", access: .person,
            body: .newReport, response: ["id": .id, "queue": .reportQueue], errors: [910_005],
            notes: "Repeating an open report returns the first one."
        ) { request in
            let reader = BodyReader(try await request.json())
            return try await report(message(request), reader, request)
        }
        Route(
            .post, "/users/{user}/reports", "Report a user", access: .person,
            body: .all(.newReport, ["guild_id?": .id]), response: ["id": .id, "queue": .reportQueue], errors: [910_005],
            notes: "Repeating an open report returns the first one."
        ) { request in
            var reader = BodyReader(try await request.json())
            let guild = reader.snowflake("guild_id").value
            if let guild { _ = try await services.access(of: request.caller.userID, in: guild) }
            guard let user = try await services.directory.user(request.id("user")) else { throw APIError.unknownUser }
            return try await report(.init(user: user.id, username: user.username, guild: guild), reader, request)
        }
        Route(
            .get, "/guilds/{guild}/reports", "List a guild's reports", access: .user,
            query: ["state?": .reportState, "before?": .id, "limit?": .range(1, 200)],
            response: ["reports": .list(.report)], needs: .manageMessages,
            notes: "The newest comes first. By default it lists only open ones."
        ) { .json(try await service.list(scope($0), $0)) }
        Route(
            .patch, "/guilds/{guild}/reports/{report}", "Handle a guild's report", access: .user, limit: .guildChange,
            body: .reportEdit, response: .report, needs: .manageMessages, errors: [910_004],
            notes: "It decides the report, or passes it on to the administrators."
        ) { request in
            let body = try await request.json()
            return .json(try await service.update(in: scope(request), by: body, request))
        }
    }

    /// Reads the message as the reporter, so that nobody can report, or invent, a text that they cannot see.
    private func message(_ request: APIRequest) async throws -> Reports.Subject {
        let (channel, id) = (try request.id("channel"), try request.id("message"))
        let message = try MessageReply(await services.channelReply(.message(id), on: channel, request))
        var subject = Reports.Subject(
            user: message.authorID, username: message.authorName, guild: try await services.owners.guild(of: channel))
        // The report's readers may be unable to read a copy's source.
        let isCopy = message.json[Message.sourcesKey] != .none
        let kept = isCopy ? message.json.keeping(["timestamp"]).overlaid(with: Self.blank) : message.json
        subject.message = (channel, id, kept.keeping(Self.copied))
        return subject
    }

    private func report(_ subject: Reports.Subject, _ reader: BodyReader, _ request: APIRequest) async throws
        -> APIResponse
    {
        var reader = reader
        let reporter = try request.caller.userID
        let category: Category = reader.require("category", reader.word("category")) ?? .other
        let comment = reader.string("comment", length: 0...1_000).value ?? ""
        let wanted: Reports.Queue? = reader.word("queue").value
        if subject.user == reporter {
            reader.refuse("user_id", code: "REPORT_OF_SELF", message: "You cannot report yourself.")
        }
        try reader.finish()
        let queue = wanted == .server ? .server : try await queue(for: subject)
        let new = try services.owners.mintID()
        guard
            let id = try await service.reports.add(
                new, by: reporter, about: subject, to: queue, category: category.rawValue, comment: comment)
        else { throw APIError.tooManyReports }
        if id == new { await service.announce(queue, subject.guild) }
        return .json(["id": JSON(id), "queue": .string(queue.rawValue)])
    }

    /// Moderators can do nothing about DMs or about their guild's owner.
    private func queue(for subject: Reports.Subject) async throws -> Reports.Queue {
        guard let guild = subject.guild else { return .server }
        do {
            return try await services.access(of: subject.user, in: guild).isOwner ? .server : .guild
        } catch let error as APIError where error.status == 403 {
            // A webhook, or somebody who has left.
            return .guild
        }
    }

    /// Moderators see no report about themselves, and none from a channel that they cannot read.
    private func scope(_ request: APIRequest) async throws -> Reports.Scope {
        let (user, guild) = (try request.caller.userID, try request.id("guild"))
        let access = try await services.access(of: user, in: guild, channels: .all)
        try access.require(.manageMessages)
        // Somebody has to see the reports from deleted channels.
        if access.permissions.contains(.administrator) {
            return Reports.Scope(queue: .guild, guild: guild, notAbout: user)
        }
        let readable = access.channels.filter { $0.value.contains(.readMessageHistory) }
        let all = try await threads.adding(threads.reported(in: guild), to: readable, of: user)
        return Reports.Scope(queue: .guild, guild: guild, channels: Array(all.keys), notAbout: user)
    }
}
