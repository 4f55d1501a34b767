import FluxCommands
import FluxCore

/// Pinned messages, at their new paths and the old ones (protocol 5.5).
struct PinRoutes {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        routes.add(.get, "/channels/{channel}/messages/pins", access: .user) { request in
            let limit = try request.query.integer("limit", in: 1...50) ?? 50
            var before: Timestamp?
            if let text = request.query["before"] {
                before = Timestamp(iso8601: text)
                if before == nil {
                    throw APIError.form(["before"], code: "DATE_TIME_TYPE_PARSE", message: "Not a valid ISO 8601 time.")
                }
            }
            return try await services.list(
                .pins(before: before, limit: limit, legacy: false), on: request.id("channel"), request)
        }
        routes.add(.get, "/channels/{channel}/pins", access: .user) { request in
            try await services.list(.pins(before: nil, limit: 50, legacy: true), on: request.id("channel"), request)
        }
        for path in ["/channels/{channel}/messages/pins/{message}", "/channels/{channel}/pins/{message}"] {
            routes.add(.put, path, access: .user, limit: .messageChange) { request in
                try await services.perform(.pin(request.id("message")), on: request.id("channel"), request)
            }
            routes.add(.delete, path, access: .user, limit: .messageChange) { request in
                try await services.perform(.unpin(request.id("message")), on: request.id("channel"), request)
            }
        }
    }
}
