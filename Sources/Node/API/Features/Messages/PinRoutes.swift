import FluxCommands
import FluxCore

/// Pinned messages, at their new paths and the old ones (protocol 5.5).
struct PinRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/channels/{channel}/messages/pins", "List pins", access: .user,
            query: ["before?": .time, "limit?": .range(1, 50)],
            response: ["items": .list(["pinned_at": .time, "message": .message]), "has_more": .bool],
            needs: .readMessageHistory
        ) { request in
            let limit = try request.query.integer("limit", in: 1...50) ?? 50
            let before = try request.query.timestamp("before")
            return try await services.list(
                .pins(before: before, limit: limit, legacy: false), on: request.id("channel"), request)
        }
        Route(
            .get, "/channels/{channel}/pins", "List pins (old path)", access: .user, response: .list(.message),
            needs: .readMessageHistory, notes: "It lists only the latest 50."
        ) {
            try await services.list(.pins(before: nil, limit: 50, legacy: true), on: $0.id("channel"), $0)
        }
        for (path, suffix) in [
            ("/channels/{channel}/messages/pins/{message}", ""), ("/channels/{channel}/pins/{message}", " (old path)"),
        ] {
            Route(
                .put, path, "Pin a message" + suffix, access: .user, limit: .messageChange,
                errors: [30003, 50021, 50083],
                notes: """
                    In a guild it needs PIN_MESSAGES or MANAGE_MESSAGES, and for somebody else's message
                    READ_MESSAGE_HISTORY too. It posts a message of type 6.
                    """
            ) { request in
                try await services.perform(.pin(request.id("message")), on: request.id("channel"), request)
            }
            Route(
                .delete, path, "Unpin a message" + suffix, access: .user, limit: .messageChange,
                notes: "It needs what pinning needs."
            ) { request in
                try await services.perform(.unpin(request.id("message")), on: request.id("channel"), request)
            }
        }
    }
}
