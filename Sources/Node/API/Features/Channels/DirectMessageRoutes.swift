import FluxCommands
import FluxCore

/// A user's conversations outside of guilds (protocol 5.2).
struct DirectMessageRoutes {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        routes.add(.get, "/users/@me/channels", access: .person) { request in
            try await services.perform(.listDirectMessages, request)
        }
        routes.add(.post, "/users/@me/channels", access: .user) { request in
            try await services.perform(.openDirectMessage, request, body: request.json())
        }
        let recipient = "/channels/{channel}/recipients/{user}"
        routes.add(.put, recipient, access: .person, limit: .guildChange) { request in
            _ = try await services.channelReply(
                .changeGroup(.add(request.userID())), on: request.id("channel"), request)
            return .noContent
        }
        routes.add(.delete, recipient, access: .person, limit: .guildChange) { request in
            _ = try await services.channelReply(
                .changeGroup(.remove(request.userID())), on: request.id("channel"), request)
            return .noContent
        }
    }
}

extension Services {
    /// `PATCH /channels/{channel}` outside of guilds.
    func editGroup(_ channel: ChannelID, _ request: APIRequest) async throws -> APIResponse {
        let body = try await images.replaceImages(in: request.json(pictures: ["icon"]), keys: ["icon"])
        return try await perform(.changeGroup(.edit), on: channel, request, body: body)
    }
}
