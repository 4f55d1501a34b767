import FluxCommands
import FluxCore
import HTTPTypes

/// Voice states, live stages and ringing (protocol 9.6).
struct VoiceFeature {
    let services: Services

    func register(in routes: RouteTable) {
        for (method, operation) in [(HTTPRequest.Method.get, VoiceOperation.state), (.patch, .updateState)] {
            routes.add(
                method, "/guilds/{guild}/voice-states/{user}", access: .user, limit: method == .get ? nil : .guildChange
            ) { request in
                try await services.perform(
                    .voice(operation, request.userID()), on: request.id("guild"), request, body: request.json())
            }
        }
        routes.add(.post, "/stage-instances", access: .user, limit: .guildChange) { request in
            let body = try await request.json()
            var reader = BodyReader(body)
            guard let channel = reader.require("channel_id", reader.snowflake("channel_id")) else {
                throw APIError.form(reader.errors)
            }
            return try await services.performInGuild(of: channel, request, body: body, .voice(.openStage, channel))
        }
        for (method, operation) in [
            (HTTPRequest.Method.get, VoiceOperation.stage), (.patch, .updateStage), (.delete, .closeStage),
        ] {
            routes.add(method, "/stage-instances/{channel}", access: .user, limit: method == .get ? nil : .guildChange)
            { request in
                let channel = try request.id("channel")
                return try await services.performInGuild(
                    of: channel, request, body: request.json(), .voice(operation, channel))
            }
        }
        for (path, rings) in [("ring", true), ("stop-ringing", false)] {
            routes.add(.post, "/channels/{channel}/call/\(path)", access: .person, limit: rings ? .guildChange : nil) {
                request in
                try await services.perform(.setRinging(rings), on: request.id("channel"), request, body: request.json())
            }
        }
    }
}
