import FluxCommands
import FluxCore
import FluxStore

/// Fires, pushes and lists reminders (docs/api/scheduling.md). A message's reminder is set with its bookmark.
public struct ReminderFeature: Feature {
    /// How long a push service that fails is tried again.
    private static let pushSeconds: Int64 = 3_600
    /// The wait before the first retry. Each later one is as long as all before it.
    private static let firstRetrySeconds: Int64 = 60
    /// Subjects that a list reads at a time.
    private static let concurrency = 16

    public let tag = "Users"
    private let services: Services
    private let database: Database
    private let reminders: Reminders
    private let client: WebPushClient
    private let sources: [Reminder.Kind: ReminderSource]
    private let tasks = PushTasks()

    /// - Parameter sources: those of other features' subjects.
    public init(
        services: Services, database: Database, client: WebPushClient, sources: [Reminder.Kind: ReminderSource] = [:]
    ) {
        (self.services, self.database, self.client) = (services, database, client)
        reminders = Reminders(database)
        var sources = sources
        sources[.message] = ReminderContent.ofMessage(services, database)
        sources[.scheduledMessage] = ReminderContent.ofFailedMessage(database)
        self.sources = sources
    }

    public var jobs: [Job] {
        [
            Job("reminders.fire", due: .reminders, in: database) { try await fire($0.keys[1], of: $0.keys[0]) },
            Job("reminders.push", due: .reminderPushes, in: database) { try await push($0) },
            Job("reminders.send") { await tasks.run() },
            Job("orphaned_entries.remove", due: .orphanedEntries, in: database) { try await removeOrphan($0) },
        ]
    }

    public var routes: [Route] {
        Route(
            .get, "/users/@me/reminders", "List reminders", access: .person, query: ["upcoming?": .bool],
            response: .list([
                "id": .id, "type": .choice("message", "event", "scheduled_message"), "due_at": .time,
                "guild_id": .nullable(.id), "channel_id": .nullable(.id), "title": .text, "text": .text,
            ]),
            notes: """
                It lists those that have fired, the newest first. `upcoming=true` lists the reminders of messages that
                have not.
                """
        ) { request in
            let user = try request.caller.userID
            let listed =
                try request.query.flag("upcoming") == true ? try await upcoming(request) : try await fired(request)
            let shown = try await boundedMap(listed, concurrency: Self.concurrency) { try await show($0, to: user) }
            return .json(.array(shown.compactMap { $0.map(JSON.object) }))
        }
        Route(
            .delete, "/users/@me/reminders/{reminder}", "Dismiss a reminder", access: .person,
            notes: "Beyond 200 that have fired, the oldest is dismissed by itself."
        ) { request in
            try await services.perform(.reminder(.dismiss(request.id("reminder"))), request)
        }
    }

    private func fired(_ request: APIRequest) async throws -> [Reminder] {
        let reply = try await services.userReply(.reminder(.list), request)
        return try JSON.parse(reply.body).arrayValue?.compactMap(Reminder.init(json:)) ?? []
    }

    private func upcoming(_ request: APIRequest) async throws -> [Reminder] {
        let now = Timestamp.now()
        return try SavedMessages(await services.userReply(.savedMessages, request)).bookmarks.compactMap { bookmark in
            guard let dueAt = bookmark.dueAt, dueAt > now else { return nil }
            return Reminder(id: bookmark.messageID, kind: .message, scopeID: bookmark.channelID, dueAt: dueAt)
        }.sorted { (left: Reminder, right: Reminder) in left.dueAt < right.dueAt }
    }

    /// Nil if the person is not to hear of it.
    private func show(_ reminder: Reminder, to user: UserID) async throws -> JSONObject? {
        try await unlessHidden { try await sources[reminder.kind]?(reminder, user) }??.json(of: reminder)
    }

    private func fire(_ id: Snowflake, of user: UserID) async throws {
        guard let reminder = try await reminders.due(id, of: user) else { return }
        guard try await show(reminder, to: user) != nil else { return try await reminders.drop(reminder, of: user) }
        do {
            _ = try await services.owners.perform(
                UserCommand(caller: Caller(userID: user, isBot: false), operation: .reminder(.fire(id))))
        } catch let error as APIError where error == .unauthorized || error == .onlyPeople {
            try await reminders.drop(reminder, of: user)
        }
    }

    /// Removes a bookmark or a scheduled message whose channel is gone, and its reminder, as their person would.
    private func removeOrphan(_ item: DueTable.Item) async throws {
        let (user, id) = (item.keys[0], item.keys[1])
        let messages = ScheduledMessages(database)
        if let removed = try await messages.remove(id, of: user) {
            await ScheduledMessageSender(services: services, messages: messages).announce(removed)
        }
        do {
            var operations: [UserOperation] = [.unsaveMessage(id), .reminder(.dismiss(id))]
            if services.version.allows(.seven) {
                operations.append(.setEntry(table: PersonalTable.guildSettings.rawValue, id))
            }
            for operation in operations {
                _ = try await services.owners.perform(
                    UserCommand(caller: Caller(userID: user, isBot: false), operation: operation))
            }
        } catch let error as APIError where error == .unauthorized {
            // The account's deletion removes them.
        }
        try await OrphanedEntries(database).finish(item)
    }

    /// A node that dies before it has noted a push leaves it to be sent again. Its topic makes that replace the first.
    private func push(_ item: DueTable.Item) async throws {
        let (user, login) = (item.keys[0], item.keys[2])
        guard let (reminder, firedAt) = try await reminders.push(item) else { return }
        guard let device = try await client.subscriptions.find(of: login),
            var shown = try await show(reminder, to: user), try await !services.reach(of: user).wantsQuiet,
            try await Settings(database).quietHours(of: [user], at: .now()).isEmpty
        else { return try await reminders.finishPush(item) }
        let text = try await pushText(of: reminder, shown, for: user)
        shown["text"] = JSON.string(text.text)
        if !text.phrases.isEmpty { shown["phrases"] = JSON.array(text.phrases.map(\.json)) }
        let payload: JSON = ["type": "reminder", "reminder": .object(shown)]
        let age = (item.now.milliseconds - firedAt.milliseconds) / 1_000
        // The job's few workers must not wait for a push service. The request times out before the row is given out again.
        tasks.start {
            _ = await client.record(for: user) {
                let outcome = try await client.send(payload, topic: "reminder \(reminder.id)", to: device, of: login)
                if case .failed(_, let backoff) = outcome, age < Self.pushSeconds {
                    let least = outcome == .busy ? 1 : Self.firstRetrySeconds
                    try await reminders.postponePush(item, bySeconds: max(least, age, backoff))
                } else {
                    try await reminders.finishPush(item)
                }
                return outcome
            }
        }
    }

    private func pushText(of reminder: Reminder, _ shown: JSONObject, for user: UserID) async throws -> PushText {
        var summary = PushSummary(text: shown["text"]?.stringValue ?? "")
        if reminder.kind == .message,
            try await !SearchChannels(database).ageRestricted(among: [reminder.scopeID]).isEmpty
        {
            summary = .phrase(.ageRestricted)
        }
        let reader = PushReader(services: services, database: database)
        let names = try await reader.names(in: summary, of: shown["guild_id"]?.snowflakeValue, for: user)
        return await reader.text(of: summary, names: names, for: user)
    }
}
