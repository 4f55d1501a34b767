import FluxCommands
import FluxCore

/// Friends, requests and blocks (protocol 5.3, 9.1).
struct RelationshipRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(.get, "/users/@me/relationships", "List relationships", access: .person, response: .list(.relationship)) {
            try await services.perform(.listRelationships, $0)
        }
        Route(
            .post, "/users/@me/relationships", "Ask for friendship by name", access: .person, limit: .friendRequest,
            body: ["username": .string(2, 32)], errors: [30002, 80000, 80001, 80003, 80004]
        ) { request in
            let body = try await request.json()
            guard let name = body["username"]?.stringValue, !name.isEmpty else {
                throw APIError.form(["username"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
            }
            // No column holds a NUL, and so no account has such a name.
            guard !name.utf8.contains(0), let peer = try await services.directory.user(named: name.lowercased()) else {
                throw APIError.friendRequestUnknownUser
            }
            return try await services.perform(.requestFriend(peer.id), request, body: body)
        }
        Route(
            .put, "/users/@me/relationships/{user}", "Befriend or block a user", access: .person, limit: .friendRequest,
            body: ["type?": .choice(1, 2)], errors: [30002, 80000, 80001, 80003],
            notes: "Type 1, the default, asks or accepts. Type 2 blocks."
        ) { request in
            try await services.perform(.setRelationship(request.id("user")), request, body: request.json())
        }
        Route(
            .patch, "/users/@me/relationships/{user}", "Name a friend", access: .person,
            body: ["nickname": .nullable(.string(1, 32))]
        ) { request in
            try await services.perform(.updateRelationship(request.id("user")), request, body: request.json())
        }
        Route(.delete, "/users/@me/relationships/{user}", "End a relationship", access: .person) { request in
            try await services.perform(.removeRelationship(request.id("user")), request)
        }
    }
}
