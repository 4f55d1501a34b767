import FluxCommands
import FluxCore

/// Previews a change of access. The change is planned as if it were saved, so it meets the same checks and limits.
extension GuildState {
    mutating func previewAccess(_ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        let changes = try plan(Self.previewedCommand(in: request), request.planning).changes
        let before = AccessPreview.Rules(
            roles: roles.mapValues(\.permissions), overwrites: channels.mapValues(\.overwrites))
        var after = before
        for change in changes {
            switch change {
            case .roleUpdated(let role): after.roles[role.id] = role.permissions
            case .roleDeleted(let id): after.roles[id] = nil
            case .channelUpdated(let channel): after.overwrites[channel.id] = channel.overwrites
            default: break
            }
        }
        let visible = visibility(of: actor.userID)?.channels ?? []
        let preview = AccessPreview(
            guildID: guild.id, ownerID: guild.ownerID, callerID: actor.userID, channelIDs: visible,
            memberIDs: memberIDs, roleHolders: roleHolders, before: before, after: after)
        return GuildPlan(reply: .nothing, preview: preview)
    }

    private static func previewedCommand(in request: GuildRequest) throws(APIError) -> GuildCommand {
        var reader = request.reader
        var found: [(operation: GuildOperation, body: JSON)] = []
        func read(_ key: String, field: String, as operation: (Snowflake) -> GuildOperation) {
            guard let object = reader.object(key).value else { return }
            var inner = BodyReader(object, path: [key])
            let value = inner.require(field, object[field].map(BodyField.value) ?? .absent)
            if let id = inner.require("id", inner.snowflake("id")), let value {
                found.append((operation(id), [field: value]))
            }
            reader.merge(inner)
        }
        read("role", field: "permissions", as: GuildOperation.updateRole)
        read("channel", field: "permission_overwrites", as: GuildOperation.updateChannel)
        if let id = reader.snowflake("deleted_role_id").value { found.append((.deleteRole(id), .null)) }
        if let moves = reader.list("moves", count: 0...ImportLimits.channels).value {
            found.append((.reorderChannels, .array(moves)))
        }
        try reader.finish()
        guard found.count == 1 else {
            throw .form(
                [], code: "BASE_TYPE_REQUIRED", message: "Give one of role, deleted_role_id, channel and moves.")
        }
        return GuildCommand(caller: request.command.caller, operation: found[0].operation, body: found[0].body)
    }
}
