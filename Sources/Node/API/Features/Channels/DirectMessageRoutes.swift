import FluxCommands
import FluxCore

/// A user's conversations outside of guilds (protocol 5.2).
struct DirectMessageRoutes {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        routes.add(.get, "/users/@me/channels", access: .person) { call in
            try await services.perform(.listDirectMessages, call)
        }
        routes.add(.post, "/users/@me/channels", access: .user) { call in
            try await services.perform(.openDirectMessage, call, body: call.json())
        }
        let recipient = "/channels/{channel}/recipients/{user}"
        routes.add(.put, recipient, access: .person, limit: .guildChange) { call in
            _ = try await services.channelReply(.changeGroup(.add(call.userID())), on: call.id("channel"), call)
            return .noContent
        }
        routes.add(.delete, recipient, access: .person, limit: .guildChange) { call in
            _ = try await services.channelReply(.changeGroup(.remove(call.userID())), on: call.id("channel"), call)
            return .noContent
        }
    }
}

extension Services {
    /// `PATCH /channels/{channel}` outside of guilds.
    func editGroup(_ channel: ChannelID, _ call: APIRequest) async throws -> APIResponse {
        let body = try await images.replaceImages(in: call.json(pictures: ["icon"]), keys: ["icon"])
        return try await perform(.changeGroup(.edit), on: channel, call, body: body)
    }
}
