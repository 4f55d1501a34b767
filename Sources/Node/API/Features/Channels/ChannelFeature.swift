import FluxCommands
import FluxCore

/// Channels, their overwrites and typing (protocol 5.5).
public struct ChannelFeature: Feature {
    public let tag = "Channels"
    let services: Services

    public init(services: Services) { self.services = services }

    public var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/channels", "List channels", access: .user, response: .list(.channel),
            notes: "It lists those that the caller may view."
        ) { request in
            try await services.perform(.listChannels, on: request.id("guild"), request)
        }
        Route(
            .post, "/guilds/{guild}/channels", "Create a channel", access: .user, limit: .guildChange,
            body: .newChannel, responses: [201: .channel], needs: .manageChannels, errors: [30013, 30060],
            notes: """
                Overwrites also need MANAGE_ROLES. Flux's own `limit_access_to` names a channel that you can view: the
                new one takes over its `nsfw`, and gets overwrites that keep out every present member who cannot view or
                join that one.
                """
        ) { request in
            try await services.perform(.createChannel, on: request.id("guild"), request, body: request.json())
        }
        Route(
            .patch, "/guilds/{guild}/channels", "Reorder channels", access: .user, limit: .guildChange,
            body: .list([
                "id": .id, "position?": .range(0, 1000), "parent_id?": .nullable(.id), "lock_permissions?": .bool,
            ]), needs: .manageChannels, errors: [30060],
            notes: "A new parent or `lock_permissions` needs what changing that channel needs."
        ) { request in
            try await services.perform(.reorderChannels, on: request.id("guild"), request, body: request.json())
        }
        Route(.get, "/channels/{channel}", "Get a channel", access: .user, response: .channel, needs: .viewChannel) {
            request in
            try await services.perform(ChannelOperation.get, on: request.id("channel"), request)
        }
        Route(
            .patch, "/channels/{channel}", "Change a channel, thread or group", access: .user, limit: .guildChange,
            body: .all(
                .channelOptions,
                [
                    "name?": .nullable(.string(1, 100)), "type?": .choice(0, 5), "archived?": .bool, "locked?": .bool,
                    "invitable?": .bool, "auto_archive_duration?": .archiveMinutes, "icon?": .imageData, "owner?": .id,
                    "applied_tags?": .appliedTags, "closed?": .bool, "duplicate_of?": .nullable(.id),
                ]), response: .channel,
            errors: [30047, 30060, 40061, 40066, 40067, 50033, 50083, 160_005, 910_180, 910_181, 910_182],
            notes: """
                A guild's channel needs MANAGE_CHANNELS, and its overwrites MANAGE_ROLES too. A thread needs
                MANAGE_THREADS, but its starter may rename, tag and archive it. Any recipient sets a group's `name` and
                `icon`, and only its owner sets `owner`.
                """
        ) { request in
            let channel = try request.id("channel")
            guard let guild = try await services.owners.guild(of: channel) else {
                return try await services.editGroup(channel, request)
            }
            try request.caller.tokenLimits.require(.moderate)
            let body = try await request.json()
            return APIResponse(try await services.guildReply(.updateChannel(channel), on: guild, request, body: body))
        }
        Route(
            .delete, "/channels/{channel}", "Delete or close a channel", access: .user, limit: .guildChange,
            response: .channel,
            notes: """
                A guild's channel needs MANAGE_CHANNELS, and a thread MANAGE_THREADS. A post's author may delete it
                while it has no reply. A DM or group only leaves the caller's list, until its next message. Unlike on
                Discord, they stay in the group.
                """
        ) { request in
            let channel = try request.id("channel")
            if let guild = try await services.owners.guild(of: channel) {
                try request.caller.tokenLimits.require(.moderate)
                return try await services.perform(.deleteChannel(channel), on: guild, request)
            }
            return try await services.perform(.closeDirectMessage(channel), request)
        }
        Route(
            .put, "/channels/{channel}/permissions/{overwrite}", "Set an overwrite", access: .user, limit: .guildChange,
            body: ["type": .range(0, 1), "allow?": .permissions, "deny?": .permissions], needs: .manageRoles,
            errors: [30060]
        ) { request in
            let channel = try request.id("channel")
            return try await services.performInGuild(
                of: channel, request, body: request.json(), .setOverwrite(channel, target: request.id("overwrite")))
        }
        Route(
            .delete, "/channels/{channel}/permissions/{overwrite}", "Delete an overwrite", access: .user,
            limit: .guildChange, needs: .manageRoles, errors: [10009]
        ) { request in
            let channel = try request.id("channel")
            return try await services.performInGuild(
                of: channel, request, .deleteOverwrite(channel, target: request.id("overwrite")))
        }
        Route(
            .post, "/channels/{channel}/typing", "Show typing", access: .user, limit: .typing, needs: .sendMessages,
            calling: services
        ) {
            try .channel(.typing, on: $0.id("channel"))
        }
        ChannelEventRoutes(services: services).routes
        DirectMessageRoutes(services: services).routes
        ReadStateRoutes(services: services).routes
    }
}
