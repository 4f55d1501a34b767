import FluxCommands
import FluxCore

/// The ways in: making, showing, taking and withdrawing invites, and adding bots.
extension GuildState {
    mutating func createInvite(
        _ code: String, to channelID: ChannelID, _ request: GuildRequest, _ actor: ActingMember
    ) throws(APIError) -> GuildPlan {
        let held = try checkedPermissions(of: actor.userID, in: channelID, at: request.now)
        guard threads[channelID] == nil else { throw .wrongChannelKind }
        guard held.contains(.createInstantInvite) else { throw .missingPermissions }
        var reader = request.reader
        let invite = Invite(
            code: code, guildID: guild.id, channelID: channelID, inviterID: actor.userID,
            maxUses: reader.integer("max_uses", in: GuildLimits.inviteUses).value ?? 0,
            maxAge: reader.integer("max_age", in: GuildLimits.inviteAge).value ?? 86_400,
            temporary: reader.bool("temporary").value ?? false, createdAt: request.now)
        let isUnique = reader.bool("unique").value ?? false
        // Ignoring it would let everybody in.
        if let listed = request.body["target_users_file"], !listed.isNull, listed != "" {
            reader.refuse(
                "target_users_file", code: "BASE_TYPE_INVALID", message: "This server has no invites for listed users.")
        }
        try reader.finish()
        if !isUnique, let same = reusable(like: invite, at: request.now) {
            return GuildPlan(reply: .ok { write(same, to: &$0, request, counts: true) })
        }
        let standing = invites.values.filter { !$0.isSpent(at: request.now) }
        try Quota.invites.requireRoom(
            used: standing.count, own: standing.count { $0.inviterID == actor.userID },
            isModerator: actor.permissions.contains(.manageGuild))
        // Those that let nobody in any more make room. A few at a time, because each event costs a look at every member.
        let spent = invites.values.filter { $0.isSpent(at: request.now) }.map(\.code).sorted()
        let changes = spent.prefix(GuildLimits.invitesCleared).map { GuildChange.inviteDeleted(code: $0) }
        return GuildPlan(
            changes: changes + [.inviteCreated(invite)], reply: .ok { write(invite, to: &$0, request, counts: true) })
    }

    func showInvite(_ code: String, withCounts: Bool, _ request: GuildRequest) throws(APIError) -> GuildPlan {
        let invite = try standingInvite(code, at: request.now)
        return GuildPlan(
            reply: .ok { write(invite, to: &$0, request, counts: false, approximates: withCounts) })
    }

    func acceptInvite(_ code: String, _ request: GuildRequest) throws(APIError) -> GuildPlan {
        let invite = try standingInvite(code, at: request.now)
        guard !request.command.caller.isBot else { throw .onlyPeople }
        guard bans[request.callerID] == nil else { throw .bannedFromGuild }
        if isMember(request.callerID) {
            return GuildPlan(reply: .ok { write(invite, to: &$0, request, counts: false) })
        }
        try requireOpenToNewcomers(request)
        guard let user = request.planning.users[request.callerID] else { throw .unauthorized }
        var use = [GuildChange.inviteUsed(code: code, by: user.id)]
        if invite.maxUses > 0, invite.uses + 1 >= invite.maxUses { use.append(.inviteDeleted(code: code)) }
        guard newMembers.screening.needsApproval else {
            return GuildPlan(
                changes: arrival(of: user, at: request.now) + use,
                reply: .ok { write(invite, to: &$0, request, counts: false) })
        }
        let shown = JSON.written { write(invite, to: &$0, request, counts: false) }
        return GuildPlan(
            changes: try startApplication(request).map { [$0] + use } ?? [],
            reply: .ok { $0.json(shown.overlaid(with: ["new_member": false, "show_verification_form": true])) })
    }

    /// Refuses while invites are paused or the guild is full.
    func requireOpenToNewcomers(_ request: GuildRequest) throws(APIError) {
        guard !guild.features.contains("INVITES_DISABLED"), safety.lockdownFrom == nil,
            !guild.incidents.pausesInvites(at: request.now)
        else { throw .invitesPaused }
        try requireRoomForMember()
    }

    func requireRoomForMember() throws(APIError) {
        guard members.count < Guild.maximumMembers else {
            throw APIError(status: 400, code: 30031, message: "Maximum number of members reached")
        }
    }

    mutating func deleteInvite(
        _ code: String, _ request: GuildRequest, _ actor: ActingMember
    ) throws(APIError) -> GuildPlan {
        let invite = try standingInvite(code, at: request.now)
        let held = permissions(of: actor.userID, in: invite.channelID, at: request.now)
        guard held.contains(.manageChannels) || actor.permissions.contains(.manageGuild) else {
            throw .missingPermissions
        }
        return GuildPlan(
            changes: [.inviteDeleted(code: code)], reply: .ok { write(invite, to: &$0, request, counts: false) })
    }

    mutating func listInvites(
        of channelID: ChannelID?, _ request: GuildRequest, _ actor: ActingMember
    ) throws(APIError) -> GuildPlan {
        var mayList = actor.permissions.contains(.manageGuild)
        if let channelID {
            let held = try checkedPermissions(of: actor.userID, in: channelID, at: request.now)
            mayList = mayList || held.contains(.manageChannels)
        }
        guard mayList else { throw .missingPermissions }
        // Hiding the channel's name would not do, because the code tells it.
        let visible = visibility(of: actor.userID)?.channels ?? []
        let listed = invites.values
            .filter { visible.contains($0.channelID) }
            .filter { !$0.isSpent(at: request.now) && (channelID == nil || $0.channelID == channelID) }
            .sorted { ($0.createdAt, $0.code) < ($1.createdAt, $1.code) }
        return GuildPlan(
            reply: .ok { writer in
                writer.beginArray()
                for invite in listed { write(invite, to: &writer, request, counts: true) }
                writer.endArray()
            })
    }

    func addBot(
        _ botID: UserID, permissions: Permissions, _ request: GuildRequest, _ actor: ActingMember
    ) throws(APIError) -> GuildPlan {
        guard !request.command.caller.isBot else { throw .onlyPeople }
        try actor.require(.manageGuild)
        let reply = CommandReply.ok { writer in
            writer.beginObject()
            writer.endObject()
        }
        if isMember(botID) { return GuildPlan(reply: reply) }
        guard let bot = request.planning.users[botID], bot.isBot else { throw .unknownApplication }
        guard bans[botID] == nil else { throw .bannedFromGuild }
        let granted = permissions.intersection(.all)
        guard hierarchy.mayGrant(granted, holding: actor.permissions, from: actor.place) else {
            throw .missingPermissions
        }
        var held: [RoleID] = []
        var changes: [GuildChange] = []
        if !granted.isEmpty {
            if roles.count >= GuildLimits.roles { throw .tooManyRoles }
            let role = Role(
                id: try request.mint(), guildID: guild.id, name: bot.username, permissions: granted, position: 1,
                managed: true, botID: botID)
            changes += insertion(of: role)
            held = [role.id]
        }
        changes += arrival(of: bot, roles: held, at: request.now)
        changes.append(.integrationCreated(request.planning.integrations.integration(of: bot)))
        return GuildPlan(changes: changes, reply: reply)
    }

    private func standingInvite(_ code: String, at now: Timestamp) throws(APIError) -> Invite {
        guard let invite = invites[code], !invite.isSpent(at: now) else { throw .unknownInvite }
        return invite
    }

    private func reusable(like wanted: Invite, at now: Timestamp) -> Invite? {
        invites.values.filter { known in
            known.channelID == wanted.channelID && known.inviterID == wanted.inviterID
                && known.maxAge == wanted.maxAge && known.maxUses == wanted.maxUses
                && known.temporary == wanted.temporary && !known.isSpent(at: now)
                && known.code != channels[known.channelID]?.publication?.inviteCode
        }.min { ($0.createdAt, $0.code) < ($1.createdAt, $1.code) }
    }

    private func write(
        _ invite: Invite, to writer: inout JSONWriter, _ request: GuildRequest, counts: Bool,
        approximates: Bool = false
    ) {
        let channel = channels[invite.channelID] ?? Channel(id: invite.channelID, kind: .text)
        // Everybody on the web has the code of a public page, and its inviter may have withheld their name.
        let inviterID = !counts && channel.publication?.inviteCode == invite.code ? nil : invite.inviterID
        let inviter = inviterID.flatMap { members[$0]?.user ?? request.planning.users[$0] }
        invite.write(
            to: &writer, channel: channel, guild: guild, inviter: inviter, withCounts: counts,
            memberCount: approximates ? members.count : nil, presenceCount: approximates ? presences.count : nil)
    }
}
