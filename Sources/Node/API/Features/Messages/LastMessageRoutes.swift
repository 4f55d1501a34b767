import FluxCommands
import FluxCore

/// The newest message of several channels, for a list of conversations (protocol 5.5).
struct LastMessageRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/channels/last-messages", "List the last messages of several channels", access: .user,
            query: ["channel_id?": .list(.id)], response: .list(.message), needs: .readMessageHistory,
            notes: "The query may give `channel_id` 50 times. Empty and unreadable channels are left out."
        ) { try await list($0) }
    }

    private func list(_ request: APIRequest) async throws -> APIResponse {
        let channels = Set(try request.query.filterIDs("channel_id", limit: 50)).sorted()
        let budget = ByteBudget(Services.heldListBytes)
        let messages = try await boundedMap(channels, concurrency: 16) {
            try await lastMessage(in: $0, budget: budget, request)
        }.compactMap(\.self)
        guard !budget.isSpent else { return services.stream(messages, for: Caller(request.credential)) }
        return APIResponse.writing { $0.list(of: messages.compactMap(\.body)) { $1.raw($0) } }
    }

    private func lastMessage(in channel: ChannelID, budget: ByteBudget, _ request: APIRequest) async throws
        -> Services.ListedMessage?
    {
        let page = try await unlessHidden {
            try await services.channelReply(.history(.newest, limit: 1), on: channel, request).body
        }
        guard let page, let id = try JSON.parse(page).arrayValue?.first?["id"]?.snowflakeValue else { return nil }
        // The list's only element, without the brackets.
        return .init(channel: channel, id: id, body: budget.take(page.count) ? Array(page.dropFirst().dropLast()) : nil)
    }
}
