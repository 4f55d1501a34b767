import FluxCommands
import FluxCore
import FluxSecurity
import FluxStore
import Hummingbird
import NIOCore

/// Events as iCalendar: one as a download, and a person's feed. Each request asks the guilds what the person may see now.
struct CalendarRoutes {
    /// A feed takes no further guild once it has this many events.
    private static let feedLimit = 2_000

    private let services: Services
    private let database: Database
    private let feeds: CalendarFeeds

    init(services: Services, database: Database) {
        (self.services, self.database) = (services, database)
        feeds = CalendarFeeds(database)
    }

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/scheduled-events/{event}/calendar.ics", "Download an event", access: .user,
            response: .text, mediaType: "text/calendar"
        ) { request in
            let id = try request.id("event")
            var response = calendar(of: try await entries(id, in: request.id("guild"), for: request.caller.userID))
            response.headers[.contentDisposition] = "attachment; filename=\"event-\(id).ics\""
            return response
        }
        Route(
            .get, "/users/@me/calendar", "Get the state of the calendar feed", access: .person,
            response: ["created_at": .nullable(.time)]
        ) { request in
            let createdAt = try await feeds.createdAt(of: request.caller.userID)
            return .json(["created_at": createdAt.map { .string($0.iso8601) } ?? .null])
        }
        Route(
            .post, "/users/@me/calendar", "Create or reset the calendar feed", access: .person,
            limit: .applicationCreate, response: ["url": .text, "created_at": .time],
            notes: "The former address stops working."
        ) { request in
            let (secret, now) = (SecureRandom.text(byteCount: 32), Timestamp.now())
            try await feeds.set(
                Digest.sha256(secret.utf8), of: request.caller.userID, by: request.caller.loginID, at: now)
            let url = "\(services.mediaBase.origin)/api/v10/calendars/\(secret)/events.ics"
            return .secret(["url": .string(url), "created_at": .string(now.iso8601)])
        }
        Route(.delete, "/users/@me/calendar", "Revoke the calendar feed", access: .person) { request in
            try await feeds.remove(of: request.caller.userID)
            return .noContent
        }
        Route(
            .get, "/calendars/{feed}/events.ics", "Read a calendar feed", access: .anyone, limit: .search,
            segments: ["feed": .text], query: ["guild_id?": .id, "interested?": .bool], response: .text,
            mediaType: "text/calendar",
            notes: "A revoked address gets 404. Once the feed has 2,000 events, further guilds are left out."
        ) { try await feed($0) }
    }

    /// A guild that does not answer fails the request: a calendar app would delete the events that are missing.
    private func feed(_ request: APIRequest) async throws -> APIResponse {
        let (only, interested) = (
            try request.query.snowflake("guild_id"), try request.query.flag("interested") ?? false
        )
        guard let userID = try await feeds.owner(of: Digest.sha256(request.text("feed").utf8)),
            try await !AdministeredUsers(database).isLocked(userID)
        else { throw APIError.notFound }
        var all: [CalendarFile.Entry] = []
        for guild in try await ScheduledEvents(database).guilds(of: userID)
        where guild == only ?? guild && all.count < Self.feedLimit {
            do {
                all += try await entries(nil, in: guild, for: userID, body: ["interested": .bool(interested)])
            } catch let error as APIError where error.status == 403 || error.status == 404 {
                // The membership has just ended.
            }
        }
        return calendar(of: all, name: "Flux")
    }

    private func entries(_ id: Snowflake?, in guild: GuildID, for userID: UserID, body: JSON = .null) async throws
        -> [CalendarFile.Entry]
    {
        let command = GuildCommand(
            caller: Caller(userID: userID, isBot: false), operation: .scheduledEvent(.calendar, id), body: body)
        let reply = try await services.owners.perform(command, on: guild)
        return try (JSON.parse(reply.body).arrayValue ?? []).map { try CalendarFile.Entry(json: $0, guildID: guild) }
    }

    private func calendar(of entries: [CalendarFile.Entry], name: String? = nil) -> APIResponse {
        let file = CalendarFile(entries, name: name, origin: services.mediaBase.origin, at: .now())
        return APIResponse(
            status: 200,
            headers: [
                .contentType: "text/calendar; charset=utf-8", .cacheControl: "no-store",
                .xContentTypeOptions: "nosniff",
            ], body: ResponseBody(byteBuffer: ByteBuffer(bytes: file.bytes)))
    }
}
