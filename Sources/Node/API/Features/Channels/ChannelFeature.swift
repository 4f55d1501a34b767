import FluxCommands
import FluxCore

/// Channels, their overwrites and typing (protocol 5.5).
struct ChannelFeature {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        let path = "/channels/{channel}"
        routes.add(.get, path, access: .user) { request in
            try await services.perform(ChannelOperation.get, on: request.id("channel"), request)
        }
        routes.add(.patch, path, access: .user, limit: .guildChange) { request in
            let channel = try request.id("channel")
            if try await services.owners.guild(of: channel) == nil {
                return try await services.editGroup(channel, request)
            }
            return try await services.performInGuild(
                of: channel, request, body: request.json(), .updateChannel(channel))
        }
        routes.add(.delete, path, access: .user, limit: .guildChange) { request in
            let channel = try request.id("channel")
            if let guild = try await services.owners.guild(of: channel) {
                return try await services.perform(.deleteChannel(channel), on: guild, request)
            }
            return try await services.perform(.closeDirectMessage(channel), request)
        }
        routes.add(.put, path + "/permissions/{overwrite}", access: .user, limit: .guildChange) { request in
            let channel = try request.id("channel")
            return try await services.performInGuild(
                of: channel, request, body: request.json(), .setOverwrite(channel, target: request.id("overwrite")))
        }
        routes.add(.delete, path + "/permissions/{overwrite}", access: .user, limit: .guildChange) { request in
            let channel = try request.id("channel")
            return try await services.performInGuild(
                of: channel, request, .deleteOverwrite(channel, target: request.id("overwrite")))
        }
        routes.add(.post, path + "/typing", access: .user, limit: .typing) { request in
            try await services.perform(.typing, on: request.id("channel"), request)
        }
    }
}
