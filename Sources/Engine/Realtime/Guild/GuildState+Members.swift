import FluxCommands
import FluxCore

/// Showing, adding, changing and removing members.
extension GuildState {
    func showMember(_ userID: UserID) throws(APIError) -> GuildPlan {
        guard let entry = members[userID] else { throw .unknownMember }
        return GuildPlan(reply: .ok { entry.member.write(to: &$0, user: entry.user) })
    }

    mutating func listMembers(after: UserID?, limit: Int) -> GuildPlan {
        let start = after.map { memberIDs.place(for: Snowflake($0.rawValue + 1)) } ?? 0
        return listed(Array(memberIDs[start...].prefix(max(0, limit))))
    }

    mutating func listMembers(matching query: String, limit: Int) -> GuildPlan {
        listed(search(query, limit: limit))
    }

    private mutating func listed(_ ids: [UserID]) -> GuildPlan {
        var writer = JSONWriter(capacity: ids.count * 512 + 2)
        writer.list(of: ids) { id, writer in
            if let body = fullBody(of: id) { writer.raw(body) }
        }
        return GuildPlan(reply: CommandReply(status: 200, body: writer.bytes))
    }

    /// A bot adds a person. What keeps them from taking an invite holds here too, and only a bot that may approve applications skips them.
    func addMember(_ userID: UserID, _ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        guard request.command.caller.isBot else { throw .onlyBots }
        try actor.require(.createInstantInvite)
        if isMember(userID) { return GuildPlan(reply: .nothing) }
        if newMembers.settings.screening.needsApproval { try actor.require(.kickMembers) }
        guard bans[userID] == nil else { throw .bannedFromGuild }
        try requireOpen(to: userID, request)
        guard let user = try request.planning.user(userID), !user.isBot, !user.isDeleted else { throw .unknownUser }
        var reader = request.reader
        var member = newMember(user, roles: readRoles(&reader).value ?? [], request)
        member.nick = reader.optionalName("nick", GuildLimits.nick).value
        let bypass = (reader.integer("flags", in: 0...Int(Int32.max)).value ?? 0) & Member.bypassesVerification
        if bypass != 0 { (member.flags, member.pending) = (member.flags | bypass, false) }
        // Libraries send false for what their caller left out. That needs no permission, and lifts no earlier mute.
        let (mute, deaf) = (reader.bool("mute").value == true, reader.bool("deaf").value == true)
        (member.mute, member.deaf) = (member.mute || mute, member.deaf || deaf)
        try reader.finish()
        if member.nick != nil { try actor.require(.manageNicknames) }
        if !member.roles.isEmpty { try actor.require(.manageRoles) }
        for id in member.roles { try checkMayHandOut(id, actor) }
        if mute { try actor.require(.muteMembers) }
        if deaf { try actor.require(.deafenMembers) }
        if bypass != 0 { try checkMaySetFlags(actor) }
        return GuildPlan(changes: arrival(of: user, as: member), reply: .created { member.write(to: &$0, user: user) })
    }

    private func readRoles(_ reader: inout BodyReader) -> BodyField<[RoleID]> {
        let field = reader.snowflakes("roles", count: 0...roleListLimit)
        for (index, id) in (field.value ?? []).enumerated() where roles[id] == nil || id == guild.id {
            reader.errors.add(["roles", String(index)], code: "ROLE_INVALID", message: "No such role of the guild.")
        }
        return field
    }

    private func checkMaySetFlags(_ actor: ActingMember) throws(APIError) {
        guard actor.permissions.isDisjoint(with: [.manageGuild, .manageRoles]) else { return }
        try actor.require([.moderateMembers, .kickMembers, .banMembers])
    }

    mutating func updateMember(
        _ userID: UserID, _ request: GuildRequest, _ actor: ActingMember
    ) throws(APIError) -> GuildPlan {
        guard let target = members[userID] else { throw .unknownMember }
        try checkMayUpdate(target.member, request, actor)
        var reader = request.reader
        var member = target.member
        reader.optionalName("nick", GuildLimits.nick).apply(to: &member.nick)
        reader.bool("mute").apply(to: &member.mute, default: false)
        reader.bool("deaf").apply(to: &member.deaf, default: false)
        if let flags = reader.integer("flags", in: 0...Int(Int32.max)).value {
            member.flags = member.flags & ~Member.bypassesVerification | flags & Member.bypassesVerification
            if flags & Member.bypassesVerification != 0 { member.pending = false }
        }
        readRoles(&reader).apply(to: &member.roles, default: [])
        switch reader.timestamp("communication_disabled_until") {
        case .absent: break
        case .null: member.timedOutUntil = nil
        case .value(let end):
            if end > request.now.adding(seconds: GuildLimits.timeOut + 60) {
                reader.refuse(
                    "communication_disabled_until", code: "TIMEOUT_TOO_LONG",
                    message: "A time-out lasts 28 days at most.")
            }
            member.timedOutUntil = end > request.now ? end : nil
            // It would take nothing from them.
            if member.timedOutUntil != nil, basePermissions(of: target.access).contains(.administrator) {
                throw .missingPermissions
            }
        }
        let destination = reader.snowflake("channel_id")
        if destination.value != nil, voice.states[userID] == nil {
            reader.refuse("channel_id", code: "NOT_CONNECTED", message: "The member is not connected to voice.")
        }
        try reader.finish()
        if Set(member.roles) == Set(target.member.roles) { member.roles = target.member.roles }
        for id in Set(member.roles).symmetricDifference(target.member.roles) { try checkMayHandOut(id, actor) }
        let gained = Set(member.roles).subtracting(target.member.roles)
        if member.isGuest, admitsGuest(giving: gained, request) { member.isGuest = false }
        var plan = update(target, to: member)
        plan.changes = try pluginRoles.changes(giving: gained, to: userID, request, &self) + plan.changes
        if destination.isPresent { try voice.move(userID, to: destination.value, request, in: &plan, &self) }
        return plan
    }

    /// Which rights a body asks for (protocol 4), before its values are looked at.
    private mutating func checkMayUpdate(
        _ target: Member, _ request: GuildRequest, _ actor: ActingMember
    ) throws(APIError) {
        let fields = request.reader
        let isSelf = target.userID == actor.userID
        let mayAct = hierarchy.mayAct(on: place(of: target), from: actor.place)
        if fields.has("nick") {
            if isSelf {
                guard !actor.permissions.isDisjoint(with: [.changeNickname, .manageNicknames]) else {
                    throw .missingPermissions
                }
            } else {
                try actor.require(.manageNicknames)
                guard mayAct else { throw .missingPermissions }
            }
        }
        if fields.has("roles") { try actor.require(.manageRoles) }
        for (key, needed) in [
            ("mute", Permissions.muteMembers), ("deaf", .deafenMembers), ("channel_id", .moveMembers),
        ] where fields.has(key) {
            guard voice.voicePowers(of: actor, over: target.userID, at: request.now, &self).contains(needed) else {
                throw .missingPermissions
            }
        }
        if fields.has("flags") { try checkMaySetFlags(actor) }
        if fields.has("communication_disabled_until") {
            try actor.require(.moderateMembers)
            guard mayAct else { throw .missingPermissions }
        }
    }

    func updateOwnMember(_ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        guard let target = members[actor.userID] else { throw .missingAccess }
        // A profile reaches the other members as a message would.
        if actor.isReadOnly, ["avatar", "banner", "bio"].contains(where: { request.reader.has($0) }) {
            throw .missingPermissions
        }
        if request.reader.has("nick") {
            guard !actor.permissions.isDisjoint(with: [.changeNickname, .manageNicknames]) else {
                throw .missingPermissions
            }
        }
        var reader = request.reader
        var member = target.member
        reader.optionalName("nick", GuildLimits.nick).apply(to: &member.nick)
        reader.imageHash("avatar").apply(to: &member.avatar)
        reader.imageHash("banner").apply(to: &member.banner)
        reader.string("bio", length: GuildLimits.bio).apply(to: &member.bio, default: "")
        try reader.finish()
        return update(target, to: member)
    }

    mutating func changeRole(
        _ roleID: RoleID, of userID: UserID, to isHeld: Bool, _ request: GuildRequest, _ actor: ActingMember
    ) throws(APIError) -> GuildPlan {
        try actor.require(.manageRoles)
        guard let target = members[userID] else { throw .unknownMember }
        guard roles[roleID] != nil, roleID != guild.id else { throw .unknownRole }
        try checkMayHandOut(roleID, actor)
        var member = target.member
        member.roles.removeAll { $0 == roleID }
        if isHeld {
            guard !target.member.roles.contains(roleID) else { return GuildPlan(reply: .nothing) }
            member.roles.append(roleID)
            if member.isGuest, admitsGuest(giving: [roleID], request) { member.isGuest = false }
        }
        guard member != target.member else { return GuildPlan(reply: .nothing) }
        let flags = try pluginRoles.changes(giving: isHeld ? [roleID] : [], to: userID, request, &self)
        return GuildPlan(changes: flags + [.memberUpdated(member)], reply: .nothing)
    }

    /// Roles above oneself are nobody's to give or take, and those of bots go with their bots alone.
    private func checkMayHandOut(_ roleID: RoleID, _ actor: ActingMember) throws(APIError) {
        guard let role = roles[roleID], !role.managed, hierarchy.mayManage(role, from: actor.place) else {
            throw .missingPermissions
        }
    }

    func kick(_ userID: UserID, _ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        try actor.require(.kickMembers)
        guard let target = members[userID] else { throw .unknownMember }
        guard hierarchy.mayAct(on: place(of: target.member), from: actor.place) else { throw .missingPermissions }
        return GuildPlan(changes: departure(of: [userID], keepingRestrictionsFrom: request.now), reply: .nothing)
    }

    private func update(_ target: MemberEntry, to member: Member) -> GuildPlan {
        GuildPlan(
            changes: member == target.member ? [] : [.memberUpdated(member)],
            reply: .ok { member.write(to: &$0, user: target.user) })
    }
}

// MARK: - Searching

extension GuildState {
    /// The members whose nick, global name or username begins so, whatever the case, by growing id. An empty query
    /// finds everybody.
    func search(_ query: String, limit: Int) -> [UserID] {
        guard limit > 0 else { return [] }
        if query.isEmpty { return Array(memberIDs.prefix(limit)) }
        // No name is so long, even with its accents decomposed.
        guard query.unicodeScalars.count <= 2 * GuildLimits.nick.upperBound else { return [] }
        return names?.search(query, limit: limit, in: members) ?? []
    }
}
