import FluxCommands
import FluxCore

/// Routes for a person's read states (protocol 5.3, 9.2) and for others' read receipts in a conversation (10.3).
struct ReadStateRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/channels/{channel}/messages/{message}/ack", "Mark a channel as read", access: .person,
            limit: .acknowledge, body: ["manual?": .bool, "mention_count?": .range(0, 1_000_000)],
            response: ["token": .null], calling: services
        ) { try .user(.acknowledge($0.id("channel"), $0.id("message"))) }
        Route(
            .post, "/read-states/ack-bulk", "Mark channels as read", access: .person, limit: .acknowledge,
            body: ["read_states": .list(["channel_id": .id, "message_id": .id], 1, 100)]
        ) { request in
            try await services.perform(.acknowledgeMany, request, body: request.json())
        }
        Route(
            .get, "/channels/{channel}/receipts", "List read receipts", access: .person,
            response: .list(["user_id": .id, "message_id": .id, "seq": .integer, "timestamp": .time])
        ) { request in
            try await services.perform(.receipts(request.id("channel")), request)
        }
    }
}
