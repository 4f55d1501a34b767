import FluxCommands
import FluxCore
import FluxStore

extension Administration {
    /// The most messages that one request deletes, and that one event names.
    private static let batch = (request: 500, event: 100)

    @RouteBuilder var messageRoutes: [Route] {
        admin(
            .get, "/admin/messages", "Count old messages", query: .oldMessages,
            response: ["count": .integer, "direct_count": .integer, "exact": .bool, "before": .id],
            notes: "It needs `older_than_seconds`, or an id as `before`."
        ) { request in
            let messages = try await oldMessages(request)
            let count = try await messages.count()
            return [
                "count": JSON(count.all), "direct_count": JSON(count.direct),
                "exact": .bool(count.all < OldMessages.countLimit), "before": JSON(messages.before),
            ]
        }
        admin(
            .delete, "/admin/messages", "Delete old messages", query: .oldMessages.adding(.cursor),
            response: ["deleted": .integer, "cursor": .nullable(.text)],
            notes: """
                It takes the count's conditions and its `before`. Repeat it with the response's `cursor` until that is
                null.
                """
        ) { request in
            let messages = try await oldMessages(request)
            let start = try request.query.cursor(of: 2).map { ids -> OldMessages.Place in (ids[0], ids[1]) }
            let page = try await messages.page(after: start, limit: Self.batch.request)
            let counts = try await boundedMap(Array(Dictionary(grouping: page, by: \.channel)), concurrency: 4) {
                try await delete($0.value.map(\.message), in: $0.key)
            }
            let last = page.count == Self.batch.request ? page.last : nil
            let kept = last == nil ? try await messages.eraseKept() : 0
            return [
                "deleted": JSON(counts.reduce(kept, +)),
                "cursor": last.map { .string("\($0.channel)-\($0.message)") } ?? .null,
            ]
        }
    }

    private func oldMessages(_ request: APIRequest) async throws -> OldMessages {
        let query = try request.conditions(
            "older_than_seconds", "before", "guild_id", "channel_id", "user", "include_pinned", isStepwise: true)
        guard let before = try [query.snowflake("before"), ageLimit(in: query)].compactMap(\.self).min() else {
            throw APIError.notAdministrable("Give older_than_seconds or before.")
        }
        var messages = OldMessages(before: before, system.database)
        messages.guild = try query.snowflake("guild_id")
        messages.channel = try query.snowflake("channel_id")
        messages.author = try await author(in: query)
        messages.includesPinned = try query.flag("include_pinned") ?? false
        return messages
    }

    private func delete(_ messages: [MessageID], in channel: ChannelID) async throws -> Int {
        var deleted = 0
        do {
            for start in stride(from: 0, to: messages.count, by: Self.batch.event) {
                let ids = Array(messages[start...].prefix(Self.batch.event))
                let reply = try await services.owners.perform(
                    ChannelCommand(caller: .nobody, operation: .expungeMany(ids)), on: channel)
                deleted += try DeletedCount(reply).count
            }
        } catch let error as APIError where error.status == 404 {
            // The channel was deleted meanwhile, and its messages go with it.
        }
        return deleted
    }
}
