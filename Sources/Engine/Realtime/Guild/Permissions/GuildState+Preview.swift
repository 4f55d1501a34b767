import FluxCommands
import FluxCore

/// Previews a change of access. The change is planned as if it were saved, so it meets the same checks and limits.
extension GuildState {
    mutating func previewAccess(_ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        if request.body.objectValue?.members.map(\.key) == ["message"] { return try previewMessageMove(request) }
        let command = try Self.previewedCommand(in: request)
        if case .updateChannel(let id) = command.operation, command.body["parent_id"] != .none {
            return try previewMove(of: id, GuildRequest(command, request.planning))
        }
        let changes = try plan(command, request.planning).changes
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

    private mutating func previewMove(of id: ChannelID, _ request: GuildRequest) throws(APIError) -> GuildPlan {
        let thread = try GuildThreads.viewed(id, request, &self).channel
        return preview(try ThreadMove.requested(of: id, request, &self), of: thread, request)
    }

    /// It depends only on the two channels. The post has no id yet, so `channels` names the forum.
    private mutating func previewMessageMove(_ request: GuildRequest) throws(APIError) -> GuildPlan {
        var command = request.command
        command.body = request.body["message"] ?? .null
        var reader = BodyReader(command.body, path: ["message"])
        let channelID = reader.require("channel_id", reader.snowflake("channel_id"))
        try reader.finish()
        guard let channelID else { throw .unknownChannel }
        let move = try ThreadMove(
            ofMessageIn: channelID, as: .maximum, GuildRequest(command, request.planning), &self)
        var thread = move.original
        thread.id = move.moved.parentID ?? channelID
        return preview(move, of: thread, request)
    }

    /// A public thread counts like a channel whose overwrites change from its old parent's to its new one's.
    private mutating func preview(_ move: ThreadMove?, of thread: Channel, _ request: GuildRequest) -> GuildPlan {
        let id = thread.id
        func rules(_ thread: Channel) -> AccessPreview.Rules {
            let overwrites = thread.parentID.flatMap { channels[$0]?.overwrites } ?? []
            return AccessPreview.Rules(roles: roles.mapValues(\.permissions), overwrites: [id: overwrites])
        }
        var preview = AccessPreview(
            guildID: guild.id, ownerID: guild.ownerID, callerID: request.callerID, channelIDs: [id],
            memberIDs: memberIDs, roleHolders: roleHolders, before: rules(thread), after: rules(move?.moved ?? thread))
        preview.warnings = move?.warnings ?? []
        if thread.kind == .privateThread {
            preview.readers = .init(
                before: readers(ofPrivate: thread), after: readers(ofPrivate: move?.moved ?? thread))
        }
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
        read("thread", field: "parent_id", as: GuildOperation.updateChannel)
        if let id = reader.snowflake("deleted_role_id").value { found.append((.deleteRole(id), .null)) }
        if let moves = reader.list("moves", count: 0...ImportLimits.channels).value {
            found.append((.reorderChannels, .array(moves)))
        }
        try reader.finish()
        guard found.count == 1 else {
            throw .form(
                [], code: "BASE_TYPE_REQUIRED",
                message: "Give one of role, deleted_role_id, channel, thread, message and moves."
            )
        }
        return GuildCommand(caller: request.command.caller, operation: found[0].operation, body: found[0].body)
    }
}
