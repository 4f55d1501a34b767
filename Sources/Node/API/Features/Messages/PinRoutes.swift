import FluxCommands
import FluxCore

/// Pinned messages, at their new paths and the old ones (protocol 5.5).
struct PinRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/channels/{channel}/messages/pins", "List pins", access: .user,
            query: ["before?": .time, "limit?": .range(1, 50)],
            response: ["items": .list(["pinned_at": .time, "message": .message]), "has_more": .bool]
        ) { request in
            let limit = try request.query.integer("limit", in: 1...50) ?? 50
            let before = try request.query.timestamp("before")
            return try await services.list(
                .pins(before: before, limit: limit, legacy: false), on: request.id("channel"), request)
        }
        Route(.get, "/channels/{channel}/pins", "List pins (old path)", access: .user, response: .list(.message)) {
            try await services.list(.pins(before: nil, limit: 50, legacy: true), on: $0.id("channel"), $0)
        }
        for (path, suffix) in [
            ("/channels/{channel}/messages/pins/{message}", ""), ("/channels/{channel}/pins/{message}", " (old path)"),
        ] {
            Route(.put, path, "Pin a message" + suffix, access: .user, limit: .messageChange) { request in
                try await services.perform(.pin(request.id("message")), on: request.id("channel"), request)
            }
            Route(.delete, path, "Unpin a message" + suffix, access: .user, limit: .messageChange) { request in
                try await services.perform(.unpin(request.id("message")), on: request.id("channel"), request)
            }
        }
    }
}
