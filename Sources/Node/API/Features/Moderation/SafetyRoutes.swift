import FluxCommands
import FluxCore

/// Moderation rules, limits for new members, the lockdown and incident actions.
struct SafetyRoutes {
    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(.get, "/guilds/{guild}/auto-moderation/rules", "List filter rules", access: .user, response: .list(.rule))
        { try await perform(.listRules, $0) }
        Route(
            .post, "/guilds/{guild}/auto-moderation/rules", "Create a filter rule", access: .user, limit: .guildChange,
            body: .newRule, response: .rule
        ) { try await perform(.createRule, $0) }
        Route(.get, "/guilds/{guild}/auto-moderation/rules/{rule}", "Get a filter rule", access: .user, response: .rule)
        { try await perform(.rule, rule: $0.id("rule"), $0) }
        Route(
            .patch, "/guilds/{guild}/auto-moderation/rules/{rule}", "Change a filter rule", access: .user,
            limit: .guildChange, body: .ruleEdit, response: .rule
        ) { try await perform(.updateRule, rule: $0.id("rule"), $0) }
        Route(
            .delete, "/guilds/{guild}/auto-moderation/rules/{rule}", "Delete a filter rule", access: .user,
            limit: .guildChange
        ) { try await perform(.deleteRule, rule: $0.id("rule"), $0) }
        Route(.get, "/guilds/{guild}/safety", "Get safety settings", access: .user, response: .safety) {
            try await perform(.settings, $0)
        }
        Route(
            .patch, "/guilds/{guild}/safety", "Change limits for new members", access: .user, limit: .guildChange,
            body: .newMemberLimits, response: .safety
        ) { try await perform(.updateSettings, $0) }
        Route(
            .put, "/guilds/{guild}/lockdown", "Begin a lockdown", access: .user, limit: .guildChange,
            body: ["joined_within_minutes?": .range(0, 10080)], response: .safety
        ) { try await perform(.beginLockdown, $0) }
        Route(
            .delete, "/guilds/{guild}/lockdown", "End a lockdown", access: .user, limit: .guildChange, response: .safety
        ) { try await perform(.endLockdown, $0) }
        Route(
            .put, "/guilds/{guild}/incident-actions", "Pause invites and direct messages", access: .user,
            limit: .guildChange, body: .incidentActions, response: .incidentActions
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
