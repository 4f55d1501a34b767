import FluxCommands
import FluxCore
import FluxStore

/// The roles that plugins give, and those whose holders read plugins' private threads. A plugin's settings are stored outside the guild,
/// and `IntegrationOperation.setPluginRoles` brings their roles here.
struct PluginRoles {
    /// By the plugin's id.
    private(set) var all: [String: StoredPluginRoles] = [:]
    /// The roles that anybody can get from a plugin, also from one that is off.
    private(set) var offered: Set<RoleID> = []
    /// By the bot of each plugin that has a setting for its staff.
    private(set) var staff: [UserID: Set<RoleID>] = [:]

    static let hooks = GuildSubject(
        kind: .pluginRoles,
        load: { loaded, state in adopt(loaded.pluginRoles, &state) })

    fileprivate static func adopt(_ all: [String: StoredPluginRoles], _ state: inout GuildState) {
        var roles = PluginRoles()
        roles.all = all
        for plugin in all.values {
            roles.offered.formUnion(plugin.offered.union(plugin.given))
            if let botID = plugin.botID { roles.staff[botID] = plugin.staff }
        }
        state.pluginRoles = roles
        state.flagOfferedRoles()
    }

    /// The bots whose private threads a holder of these roles reads.
    func bots(staffedBy roles: [RoleID]) -> Set<UserID> {
        staff.isEmpty ? [] : Set(staff.filter { !$0.value.isDisjoint(with: roles) }.keys)
    }

    func update(_ id: String, _ request: GuildRequest, _ state: GuildState) -> GuildPlan {
        let (body, old) = (request.body, all[id])
        guard request.command.caller == .nobody, body["former_source"]?.stringValue == old?.source else {
            return GuildPlan(reply: .nothing)
        }
        func roles(_ key: String) -> Set<RoleID> {
            Set(body.elements(key).compactMap(\.snowflakeValue).filter { state.roles[$0]?.isEveryone == false })
        }
        var new: StoredPluginRoles?
        if let source = body["source"]?.stringValue {
            var plugin = old ?? StoredPluginRoles()
            let chosen = roles("offered")
            (plugin.source, plugin.botID) = (source, body["bot_id"]?.snowflakeValue)
            // A role that has had power all along may only name the plugin's moderators, who must keep their rank.
            plugin.offered = state.harmlessRoles(among: chosen).union(chosen.intersection(offered))
            plugin.given = plugin.given.subtracting(chosen).filter { state.roles[$0] != nil }
            plugin.staff = body["staff"]?.arrayValue == nil ? nil : roles("staff")
            new = plugin
        }
        return GuildPlan(changes: new == old ? [] : [.subject(PluginRolesChange(id: id, roles: new))], reply: .nothing)
    }

    /// Refuses a plugin's gift of a role with power, and returns the change that takes the rank from the others. It makes an exception for
    /// a role that the member whose command it answers could have given themselves.
    func changes(
        giving ids: Set<RoleID>, to userID: UserID, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> [GuildChange] {
        guard request.command.caller.isBot, userID != request.callerID, !ids.isEmpty,
            let (id, old) = all.first(where: { $0.value.botID == request.callerID })
        else { return [] }
        var ids = ids
        if let invoker = request.body["invoker_id"]?.snowflakeValue.flatMap({ state.members[$0]?.member }),
            state.permissions(of: invoker.userID).contains(.manageRoles),
            !state.isReadOnly(invoker.userID, at: request.now)
        {
            let (hierarchy, place, roles) = (state.hierarchy, state.cappedPlace(of: invoker), state.roles)
            ids = ids.filter { id in roles[id].map { !hierarchy.mayManage($0, from: place) } ?? true }
        }
        if let refused = ids.subtracting(state.harmlessRoles(among: ids)).min() {
            let name = state.roles[refused]?.name ?? ""
            throw APIError(
                status: 403, code: APIError.missingPermissions.code,
                message: "\(name) has a moderator's permissions, so a plugin cannot give it.")
        }
        var new = old
        new.given.formUnion(ids.subtracting(old.offered))
        return new == old ? [] : [.subject(PluginRolesChange(id: id, roles: new))]
    }
}

struct PluginRolesChange: SubjectChange {
    let id: String
    /// Nil once the plugin's settings are deleted.
    let roles: StoredPluginRoles?

    func statements(_ state: GuildState) -> [Statement] { [.setPluginRoles(roles, of: id, in: state.id)] }

    /// The change of the settings, or the gift of the role, has an entry of its own.
    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] { [] }

    /// Whether other members may read the plugin's private threads afterwards.
    func changesStaff(_ state: GuildState) -> Bool {
        let old = state.pluginRoles.all[id]
        return old?.staff != roles?.staff || old?.staff != nil && old?.botID != roles?.botID
    }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] {
        var (all, former) = (state.pluginRoles.all, state.roles)
        // Sessions that stayed open during the upgrade have not seen the flags that the migration set.
        if let old = all[id], old.source.isEmpty { for roleID in old.offered { former[roleID] = nil } }
        all[id] = roles
        PluginRoles.adopt(all, &state)
        return state.roleUpdates(since: former)
    }
}
