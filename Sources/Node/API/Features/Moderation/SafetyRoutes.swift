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
                call in
                let rule = path.hasSuffix("{rule}") ? try call.id("rule") : nil
                return try await services.perform(
                    .safety(operation, rule: rule), on: call.id("guild"), call, body: call.json())
            }
        }
    }
}
