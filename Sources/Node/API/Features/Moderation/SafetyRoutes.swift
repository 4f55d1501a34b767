import FluxCommands
import FluxCore

/// Moderation rules, limits for new members, the lockdown and incident actions.
struct SafetyRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/auto-moderation/rules", "List filter rules", access: .user, response: .list(.rule),
            needs: .manageGuild
        ) { try await perform(.listRules, $0) }
        Route(
            .post, "/guilds/{guild}/auto-moderation/rules", "Create a filter rule", access: .user, limit: .guildChange,
            body: .newRule, response: .rule, needs: .manageGuild,
            notes: "A timeout as its action also needs MODERATE_MEMBERS."
        ) { try await perform(.createRule, $0) }
        Route(
            .get, "/guilds/{guild}/auto-moderation/rules/{rule}", "Get a filter rule", access: .user, response: .rule,
            needs: .manageGuild
        ) { try await perform(.rule, rule: $0.id("rule"), $0) }
        Route(
            .patch, "/guilds/{guild}/auto-moderation/rules/{rule}", "Change a filter rule", access: .user,
            limit: .guildChange, body: .ruleEdit, response: .rule, needs: .manageGuild,
            notes: "It keeps the fields of `trigger_metadata` that it does not name."
        ) { try await perform(.updateRule, rule: $0.id("rule"), $0) }
        Route(
            .delete, "/guilds/{guild}/auto-moderation/rules/{rule}", "Delete a filter rule", access: .user,
            limit: .guildChange, needs: .manageGuild
        ) { try await perform(.deleteRule, rule: $0.id("rule"), $0) }
        Route(
            .get, "/guilds/{guild}/safety", "Get safety settings", access: .user, response: .safety,
            notes: """
                It needs MANAGE_GUILD or BAN_MEMBERS. `lockdown_from` is null without a lockdown. Otherwise it silences
                those who joined then or later.
                """
        ) {
            try await perform(.settings, $0)
        }
        Route(
            .patch, "/guilds/{guild}/safety", "Change limits for new members", access: .user, limit: .guildChange,
            body: .newMemberLimits, response: .safety, needs: .manageGuild,
            notes: "Only the owner changes `suspend_members` and `suspend_bots`."
        ) { try await perform(.updateSettings, $0) }
        Route(
            .put, "/guilds/{guild}/lockdown", "Begin a lockdown", access: .user, limit: .guildChange,
            body: ["joined_within_minutes?": .range(0, 10080)], response: .safety,
            notes: """
                It needs MANAGE_GUILD or BAN_MEMBERS. `joined_within_minutes` is 60 by default, and a second call can
                only widen it.
                """
        ) { try await perform(.beginLockdown, $0) }
        Route(
            .delete, "/guilds/{guild}/lockdown", "End a lockdown", access: .user, limit: .guildChange,
            response: .safety, notes: "It needs MANAGE_GUILD or BAN_MEMBERS."
        ) { try await perform(.endLockdown, $0) }
        Route(
            .put, "/guilds/{guild}/incident-actions", "Pause invites and direct messages", access: .user,
            limit: .guildChange, body: .incidentActions, response: .incidentActions, needs: .manageGuild,
            notes: """
                Each time is null or up to 24 hours ahead, and a missing one keeps its value. It sends GUILD_UPDATE, but
                a pause ends without an event.
                """
        ) { request in
            try await services.perform(.setIncidentActions, on: request.id("guild"), request, body: request.json())
        }
    }

    private func perform(_ operation: SafetyOperation, rule: Snowflake? = nil, _ request: APIRequest) async throws
        -> APIResponse
    {
        try await services.perform(
            .safety(operation, rule: rule), on: request.id("guild"), request, body: request.json())
    }
}
