import FluxCommands
import FluxCore
import FluxStore

/// Following announcement channels, and publishing their messages (docs/api/announcements.md).
public struct AnnouncementFeature: Feature {
    public let tag = "Channels"

    private let services: Services
    private let webhooks: Webhooks
    private let delivery: CrosspostJob

    public init(services: Services, database: Database) {
        self.services = services
        webhooks = Webhooks(database)
        delivery = CrosspostJob(services: services, crossposts: Crossposts(database))
    }

    public var jobs: [Job] {
        [
            Job("crossposts.deliver", every: .seconds(1)) { try await delivery.run() }.onChange(
                in: delivery.crossposts.database, orAt: .crossposts)
        ]
    }

    public var routes: [Route] {
        Route(
            .post, "/channels/{channel}/followers", "Follow an announcement channel", access: .user,
            limit: .guildChange, body: ["webhook_channel_id": .id], response: ["channel_id": .id, "webhook_id": .id],
            needs: .readMessageHistory, errors: [30007, 30058, 50024],
            notes: """
                It also needs MANAGE_WEBHOOKS in the following channel. If that follows already, the response names its
                webhook. To unfollow, delete the webhook.
                """
        ) { try await follow($0) }
        Route(
            .post, "/channels/{channel}/messages/{message}/crosspost", "Publish a message", access: .user,
            limit: .messageChange, response: .message, needs: .sendMessages, errors: [40033, 50024, 50068],
            notes: """
                Somebody else's message also needs MANAGE_MESSAGES and READ_MESSAGE_HISTORY. The message gets the flag 1
                (CROSSPOSTED).
                """
        ) { request in
            try await services.perform(.crosspost(.publish(request.id("message"))), on: request.id("channel"), request)
        }
    }

    private func follow(_ request: APIRequest) async throws -> APIResponse {
        let (id, body) = (try request.id("channel"), try await request.json())
        let channel = try ChannelReply(await services.channelReply(.get, on: id, request))
        guard channel.kind == .news, let source = try await webhooks.followedChannels([id])[id] else {
            throw APIError.wrongChannelKind
        }
        guard try await services.canFollow(id, in: source.guildID, as: request.caller.userID) else {
            throw APIError.missingPermissions
        }
        var reader = BodyReader(body)
        let wanted = reader.require("webhook_channel_id", reader.snowflake("webhook_channel_id"))
        try reader.finish()
        let target = wanted ?? ChannelID(0)
        if channel.isNSFW, try await !ChannelReply(services.channelReply(.get, on: target, request)).isNSFW {
            throw APIError.form(
                ["webhook_channel_id"], code: "CHANNEL_INVALID",
                message: "Only an age-restricted channel can follow an age-restricted one.")
        }
        return try await services.performInGuild(
            of: target, request, .integration(.follow(source, into: target, token: WebhookFeature.drawToken())))
    }
}

extension Services {
    /// Whether somebody can read a channel's messages. A follower gets new ones and edits only while its creator can.
    func canFollow(_ channel: ChannelID, in guild: GuildID, as user: UserID) async throws -> Bool {
        let access = try await unlessHidden { try await self.access(of: user, in: guild, channels: .one(channel)) }
        return access?.channels[channel]?.contains(.readMessageHistory) == true
    }
}
