import FluxCore
import FluxSecurity
import FluxStore

/// The demo's announcement channel and its follower. The node delivers the published message when it starts.
struct DemoAnnouncements {
    private var source: FollowedChannel?

    /// The statements that publish an announcement channel's last long message, or make a later channel follow it.
    mutating func statements(
        for channel: DemoCommunity.Channel, id: ChannelID, in guild: Guild, messages: [Message], webhookID: WebhookID
    ) -> [Statement] {
        if channel.kind == .news, var message = messages.last(where: { $0.kind == .plain && $0.content.count > 60 }) {
            source = FollowedChannel(
                id: id, name: channel.name.replacing("-", with: " "), guildID: guild.id, guildName: guild.name,
                guildIcon: guild.icon)
            message.flags |= MessageLimits.crosspostedFlag
            return [LaneStatements.updateMessages([MessageRow(message)])]
        }
        guard channel.isFollower, let source else { return [] }
        var webhook = Webhook(
            id: webhookID, guildID: guild.id, channelID: id, creator: User(id: guild.ownerID, username: ""),
            face: source.face, token: SecureRandom.text(byteCount: 51))
        webhook.sourceChannelID = source.id
        return [.insertWebhook(webhook)] + (source.guildIcon.map { [.keepWebhookPicture($0, in: id)] } ?? [])
    }
}
