import FluxCore

/// Shows permissions to those who manage them. Only channels that the caller may view are named.
extension GuildState {
    mutating func explainPermissions(
        of userID: UserID?, in id: ChannelID?, _ request: GuildRequest, _ actor: ActingMember
    ) throws(APIError) -> GuildPlan {
        guard let id else { throw .unknownChannel }
        let own = try checkedPermissions(of: actor.userID, in: id, at: request.now)
        if userID != actor.userID, !own.contains(.manageRoles) { try actor.require(.manageRoles) }
        guard let userID, let member = members[userID]?.member else { throw .unknownMember }
        let thread = threads[id]
        var decisions = PermissionComputation.explain(
            member, in: guild, roles: ([guild.id] + member.roles).compactMap { roles[$0] },
            overwrites: channels[thread?.parentID ?? id]?.overwrites ?? [], inThread: thread != nil, at: request.now)
        if let thread, !sees(userID, thread) {
            for index in decisions.indices where decisions[index].isAllowed {
                (decisions[index].isAllowed, decisions[index].source, decisions[index].roleIDs) = (
                    false, .privateThread, []
                )
            }
        }
        let held = permissions(of: userID, in: id, at: request.now)
        let refusal = silence(of: userID, at: request.now)
        let isCapped = ceiling != nil && decisions.contains { $0.isAllowed && !held.contains($0.permission) }
        let restriction: String? =
            switch refusal {
            case APIError.lockedDown: "lockdown"
            case APIError.verificationTooHigh: "verification_level"
            default: isCapped ? "undo" : nil
            }
        return .object { writer in
            writer.field("permissions", held)
            writer.field("restriction", restriction)
            writer.list("decisions", of: decisions) { decision, writer in
                writer.beginObject()
                writer.field("permission", decision.permission)
                writer.field("allowed", decision.isAllowed)
                writer.field("source", decision.source.rawValue)
                writer.field("role_ids", decision.roleIDs)
                writer.endObject()
            }
        }
    }

    mutating func viewAsRoles(_ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        try actor.require(.manageRoles)
        var reader = request.reader
        let ids = Set(reader.snowflakes("role_ids", count: 0...roleListLimit).value ?? [])
        try reader.finish()
        guard ids.allSatisfy({ roles[$0] != nil }) else { throw .unknownRole }
        let base = basePermissions(of: AccessKey(roles: ids.sorted()))
        let (visible, guildID) = (visibility(of: actor.userID)?.channels ?? [], guild.id)
        func held(in channel: Channel, inThread: Bool) -> Permissions {
            PermissionComputation.inChannel(
                base: base, guildID: guildID, memberID: UserID(0), hasRole: ids.contains,
                overwrites: channel.overwrites, isTimedOut: false, inThread: inThread)
        }
        return .object { writer in
            writer.field("permissions", base)
            writer.key("channels")
            writer.beginArray()
            for case let channel? in visible.sorted().map({ channels[$0] }) {
                writer.beginObject()
                writer.field("id", channel.id)
                writer.field("permissions", held(in: channel, inThread: false))
                writer.field("thread_permissions", held(in: channel, inThread: true))
                writer.endObject()
            }
            writer.endArray()
        }
    }
}
