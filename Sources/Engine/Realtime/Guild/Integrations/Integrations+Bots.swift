import FluxCore
import FluxStore

/// The guild's bots as Discord's integrations.
extension GuildState {
    var listedBotIDs: [UserID] { Array(botIDs.sorted().prefix(GuildLimits.integrations)) }

    func listIntegrations(_ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        try actor.require(.manageGuild)
        let listed = listedBotIDs.compactMap { members[$0]?.user }.map(request.planning.integrations.integration)
        return GuildPlan(reply: .ok { $0.json(.array(listed.map(\.json))) })
    }

    /// Whoever may add a bot may remove it, whatever its roles. A bot that owns the guild stays.
    func deleteIntegration(_ botID: UserID, _ request: GuildRequest, _ actor: ActingMember) throws(APIError)
        -> GuildPlan
    {
        try actor.require(.manageGuild)
        guard botIDs.contains(botID) else { throw .unknownIntegration }
        guard botID != guild.ownerID else { throw .missingPermissions }
        let webhooks = request.planning.integrations.webhooks.filter { $0.applicationID == botID }
        return GuildPlan(
            changes: departure(of: botID, keepingRestrictionsFrom: request.now) + webhooks.map { .webhookDeleted($0) },
            reply: .nothing)
    }

    /// The event about one integration, and GUILD_INTEGRATIONS_UPDATE. People learn of bots from the member events.
    mutating func integrationEvents(_ kind: EventKind, _ body: JSON, at now: Timestamp) -> [GuildEvent] {
        let place: JSON = ["guild_id": JSON(guild.id)]
        return [
            GuildEvent(
                kind, body: body.overlaid(with: place).encoded(), audience: bots(holding: .manageGuild, at: now)),
            GuildEvent(.guildIntegrationsUpdate, body: place.encoded(), audience: bots(holding: [], at: now)),
        ]
    }
}
