import FluxCommands
import FluxCore
import FluxStore

/// The scheduled events of guilds (docs/api/events.md).
public struct ScheduledEventFeature: Feature {
    private static let events = "/guilds/{guild}/scheduled-events"
    private static let event = events + "/{event}"
    private static let exception = event + "/exceptions/{exception}"
    private static let exceptionIDs = "guild_scheduled_event_exception_ids"

    public let tag = "Events"
    private let services: Services
    private let database: Database

    public init(services: Services, database: Database) {
        self.services = services
        self.database = database
    }

    public var jobs: [Job] {
        [
            Job("events.advance", due: .guildEvents, in: database) { row in
                let command = GuildCommand(
                    caller: .nobody, operation: .scheduledEvent(.advance, row.keys[1]),
                    body: ["now": .string(row.now.iso8601)])
                do {
                    _ = try await services.owners.perform(command, on: row.keys[0])
                } catch let error as APIError where error.status == 404 {
                    try await DueTable.guildEvents.clear(row, in: database)
                }
            }
        ]
    }

    /// What a reminder says, read as its receiver. It is silent once they cannot see the event, or have lost interest.
    public var reminderSource: ReminderSource {
        { [services] reminder, userID in
            let command = GuildCommand(
                caller: Caller(userID: userID, isBot: false), operation: .scheduledEvent(.calendar, reminder.id),
                body: ["interested": true])
            let reply = try await services.owners.perform(command, on: reminder.scopeID)
            guard let json = try JSON.parse(reply.body).arrayValue?.first else { return nil }
            let event = try CalendarFile.Entry(json: json, guildID: reminder.scopeID).event
            guard !event.isFinished else { return nil }
            return ReminderContent(
                title: event.name, text: event.location ?? json["channel"]?.stringValue ?? "", guildID: event.guildID,
                channelID: event.channelID)
        }
    }

    public var routes: [Route] {
        Route(
            .get, Self.events, "List scheduled events", access: .user, query: ["with_user_count?": .bool],
            response: .list(.scheduledEvent),
            notes: "It lists those that are scheduled or active, in the channels that the caller can view."
        ) { try await perform(.list, $0, body: flag("with_user_count", $0)) }
        Route(
            .post, Self.events, "Create a scheduled event", access: .user, limit: .guildChange,
            body: .newScheduledEvent, response: .scheduledEvent, errors: [30038],
            notes: """
                It needs CREATE_EVENTS or MANAGE_EVENTS. A voice channel also needs CONNECT, and a stage
                MANAGE_CHANNELS, MUTE_MEMBERS and MOVE_MEMBERS too.
                """
        ) { try await perform(.create, $0, body: services.body(of: $0, pictures: ["image"])) }
        Route(
            .get, Self.event, "Get a scheduled event", access: .user, query: ["with_user_count?": .bool],
            response: .scheduledEvent, errors: [10070], notes: "`user_rsvp` is there if the caller is interested."
        ) { try await perform(.get, $0, body: flag("with_user_count", $0)) }
        Route(
            .patch, Self.event, "Change a scheduled event", access: .user, limit: .guildChange,
            body: .scheduledEventEdit, response: .scheduledEvent, errors: [10070, 150_006, 180_000],
            notes: "It needs what creating the event needs. Somebody else's event needs MANAGE_EVENTS."
        ) { try await perform(.update, $0, body: services.body(of: $0, pictures: ["image"])) }
        Route(
            .delete, Self.event, "Delete a scheduled event", access: .user, limit: .guildChange, errors: [10070],
            notes: "It needs what changing the event needs."
        ) {
            try await perform(.delete, $0)
        }
        Route(
            .post, Self.event + "/exceptions", "Move or cancel an occurrence", access: .user, limit: .guildChange,
            body: .newEventException, response: .eventException, errors: [10070, 180_000],
            notes: "It needs what changing the event needs."
        ) { try await perform(.setException, $0, body: $0.json()) }
        Route(
            .patch, Self.exception, "Change an event's exception", access: .user, limit: .guildChange,
            body: .eventExceptionEdit, response: .eventException, errors: [10070, 180_000],
            notes: "It needs what changing the event needs."
        ) { try await perform(.setException, $0, body: $0.json()) }
        Route(
            .delete, Self.exception, "Delete an event's exception", access: .user, limit: .guildChange,
            errors: [10070, 180_000], notes: "It needs what changing the event needs."
        ) {
            try await perform(.deleteException, $0)
        }
        interestRoutes
        CalendarRoutes(services: services, database: database).routes
    }

    @RouteBuilder private var interestRoutes: [Route] {
        Route(
            .put, Self.event + "/users/@me", "Mark an event as interesting", access: .person, limit: .guildChange,
            response: .eventUser, errors: [10070, 180_000],
            notes: "It holds for the whole series. Up to 25,000 people can be interested."
        ) { try await perform(.addInterest, $0) }
        Route(.delete, Self.event + "/users/@me", "Remove interest in an event", access: .person, limit: .guildChange) {
            try await perform(.removeInterest, $0)
        }
        for (path, subject) in [(Self.event, "an event"), (Self.event + "/{exception}", "an exception")] {
            Route(
                .get, path + "/users", "List who is interested in \(subject)", access: .user, query: .pageOfEventUsers,
                response: .list(.eventUser), errors: [10070],
                notes: "It lists them by ascending id. A canceled occurrence has nobody."
            ) { request in
                var page = try flag("with_member", request).objectValue ?? JSONObject()
                page["limit"] = JSON(try request.query.integer("limit", in: 1...100) ?? 100)
                for key in ["before", "after"] { page[key] = try request.query.snowflake(key).map { JSON($0) } }
                return try await perform(.users, request, body: .object(page))
            }
        }
        Route(
            .get, Self.event + "/users/counts", "Count who is interested in an event", access: .user,
            query: [Self.exceptionIDs + "?": .list(.id, 0, 10)],
            response: [
                "guild_scheduled_event_count": .integer, "guild_scheduled_event_exception_counts": .map(.integer),
            ]
        ) { request in
            var reader = BodyReader([Self.exceptionIDs: .array(request.query.all(Self.exceptionIDs).map(JSON.string))])
            let ids = reader.snowflakes(Self.exceptionIDs, count: 0...10).value ?? []
            try reader.finish()
            return try await perform(.countUsers, request, body: .array(ids.map { JSON($0) }))
        }
    }

    private func flag(_ name: String, _ request: APIRequest) throws -> JSON {
        [name: .bool(try request.query.flag(name) ?? false)]
    }

    /// On the event and the exception that the path names, if it does.
    private func perform(_ operation: ScheduledEventOperation, _ request: APIRequest, body: JSON = .null) async throws
        -> APIResponse
    {
        func id(_ name: String) throws -> Snowflake? {
            request.context.parameters[name[...]] == nil ? nil : try request.id(name)
        }
        return try await services.perform(
            .scheduledEvent(operation, id("event"), exception: id("exception")), on: request.id("guild"), request,
            body: body)
    }
}
