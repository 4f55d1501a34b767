import FluxCommands
import FluxCore
import HTTPTypes

/// Moderation rules, limits for new members and the lockdown.
struct SafetyRoutes {
    let services: Services

    private static let rules = "auto-moderation/rules"
    private static let table: [(HTTPRequest.Method, String, SafetyOperation)] = [
        (.get, rules, .listRules), (.post, rules, .createRule), (.get, "\(rules)/{rule}", .rule),
        (.patch, "\(rules)/{rule}", .updateRule), (.delete, "\(rules)/{rule}", .deleteRule),
        (.get, "safety", .settings), (.patch, "safety", .updateSettings),
        (.put, "lockdown", .beginLockdown), (.delete, "lockdown", .endLockdown),
    ]

    func register(in routes: RouteTable) {
        for (method, path, operation) in Self.table {
            routes.add(method, "/guilds/{guild}/\(path)", access: .user, limit: method == .get ? nil : .guildChange) {
                request in
                let rule = path.hasSuffix("{rule}") ? try request.id("rule") : nil
                return try await services.perform(
                    .safety(operation, rule: rule), on: request.id("guild"), request, body: request.json())
            }
        }
    }
}
