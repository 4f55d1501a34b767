import FluxCommands
import FluxCore

/// Guilds and the list of their channels (protocol 5.4).
struct GuildFeature {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        ThreadFeature(services: services).register(in: routes)
        SafetyRoutes(services: services).register(in: routes)
        VoiceFeature(services: services).register(in: routes)
        routes.add(.post, "/guilds", access: .user, limit: .guildCreate) { request in
            let body = try await services.images.replaceImages(
                in: request.json(pictures: ["icon"]), keys: ["icon"])
            return try await services.perform(.create, on: services.owners.mintID(), request, body: body)
        }
        routes.add(.get, "/guilds/{guild}", access: .user) { request in
            let withCounts = try request.query.flag("with_counts") ?? false
            return try await services.perform(.get(withCounts: withCounts), on: request.id("guild"), request)
        }
        routes.add(.patch, "/guilds/{guild}", access: .user, limit: .guildChange) { request in
            let body = try await services.images.replaceImages(
                in: request.json(pictures: ["icon", "banner", "splash"]), keys: ["icon", "banner", "splash"])
            return try await services.perform(.update, on: request.id("guild"), request, body: body)
        }
        routes.add(.delete, "/guilds/{guild}", access: .user, limit: .guildChange) { request in
            try await services.perform(.delete, on: request.id("guild"), request)
        }
        routes.add(.post, "/guilds/{guild}/delete", access: .user, limit: .guildChange) { request in
            try await services.perform(.delete, on: request.id("guild"), request)
        }
        routes.add(.get, "/guilds/{guild}/channels", access: .user) { request in
            try await services.perform(.listChannels, on: request.id("guild"), request)
        }
        routes.add(.post, "/guilds/{guild}/channels", access: .user, limit: .guildChange) { request in
            try await services.perform(.createChannel, on: request.id("guild"), request, body: request.json())
        }
        routes.add(.patch, "/guilds/{guild}/channels", access: .user, limit: .guildChange) { request in
            try await services.perform(.reorderChannels, on: request.id("guild"), request, body: request.json())
        }
    }
}
