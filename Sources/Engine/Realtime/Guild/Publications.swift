import FluxCore
import FluxStore

/// Publishing channels. Visitors never read what a member could not, so a change that closes a channel also unpublishes it.
enum Publications {
    static func setPublished(
        _ isPublished: Bool, _ id: ChannelID, _ request: GuildRequest, _ state: inout GuildState
    ) throws(APIError) -> GuildPlan {
        let held = try state.checkedPermissions(of: request.callerID, in: id, at: request.now)
        guard held.contains(.publishChannels) else { throw .missingPermissions }
        guard let old = state.channels[id], old.kind.isPublishable else { throw .wrongChannelKind }
        var channel = old
        channel.publication = isPublished ? try readPublication(of: old, request, state) : nil
        if channel.publication?.includesPast == true, old.publication?.includesPast != true {
            guard held.contains(.readMessageHistory) else { throw .missingPermissions }
        }
        return GuildPlan(
            changes: channel == old ? [] : [.channelUpdated(channel)], reply: .ok { channel.write(to: &$0) })
    }

    private static func readPublication(
        of channel: Channel, _ request: GuildRequest, _ state: GuildState
    ) throws(APIError) -> Publication {
        var publication = channel.publication ?? Publication(publishedAt: request.now)
        var reader = request.reader
        reader.bool("include_past").apply(to: &publication.includesPast, default: false)
        reader.string("invite_code", length: 1...32).apply(to: &publication.inviteCode)
        if let code = publication.inviteCode, code != channel.publication?.inviteCode,
            state.invites[code]?.isSpent(at: request.now) != false || state.invites[code]?.channelID != channel.id
        {
            reader.refuse("invite_code", code: "INVITE_INVALID", message: "Not a valid invite to this channel.")
        }
        try reader.finish()
        guard mayBePublic(channel, state) else { throw .channelNotPublishable }
        return publication
    }

    /// Takes the publication from a changed channel that may not be public any more.
    static func unpublishIfClosed(_ channel: inout Channel, _ state: GuildState) {
        if channel.publication != nil, !mayBePublic(channel, state) { channel.publication = nil }
    }

    /// The changes that end the publications which a guild rules out, or would with this role for `@everyone`.
    static func withdrawals(_ state: GuildState, everyone: Role? = nil) -> [GuildChange] {
        state.orderedChannels.filter { $0.publication != nil && !mayBePublic($0, everyone: everyone, state) }.map {
            var channel = $0
            channel.publication = nil
            return .channelUpdated(channel)
        }
    }

    static let hooks = GuildSubject(
        kind: .publications,
        // Ends the publications that a plan rules out, and the invites that no page shows any more.
        complete: { plan, request, state throws(APIError) in
            let changes = plan.changes.flatMap { change -> [GuildChange] in
                guard !request.planning.keepsPublications else { return [change] }
                switch change {
                case .channelUpdated(var channel):
                    unpublishIfClosed(&channel, state)
                    return [.channelUpdated(channel)]
                case .roleUpdated(let role) where role.id == state.id:
                    return [change] + withdrawals(state, everyone: role)
                default: return [change]
                }
            }
            plan.changes = changes + deletionsOfJoinInvites(after: changes, state)
        })

    /// Search engines keep the code of a Join button, so it ends with the button.
    private static func deletionsOfJoinInvites(after changes: [GuildChange], _ state: GuildState) -> [GuildChange] {
        var codes: Set<String> = []
        for case .channelUpdated(let channel) in changes {
            guard let code = state.channels[channel.id]?.publication?.inviteCode, state.invites[code] != nil else {
                continue
            }
            if code != channel.publication?.inviteCode { codes.insert(code) }
        }
        return GuildInvites.deletion(of: codes.sorted())
    }

    private static func mayBePublic(_ channel: Channel, everyone: Role? = nil, _ state: GuildState) -> Bool {
        let base = (everyone ?? state.roles[state.id])?.permissions ?? []
        let held = PermissionComputation.inChannel(
            base: base, guildID: state.id, memberID: UserID(0), hasRole: { _ in false },
            overwrites: channel.overwrites.filter { $0.kind == .role }, isTimedOut: false)
        return channel.kind.isPublishable && !channel.nsfw && held.contains([.viewChannel, .readMessageHistory])
    }

    static func statements(for channel: Channel, _ state: GuildState) -> [Statement] {
        guard channel.publication != state.channels[channel.id]?.publication else { return [] }
        return [.setPublication(channel.publication, of: channel.id)]
    }
}

extension APIError {
    fileprivate static let channelNotPublishable = APIError(
        status: 400, code: 910_021,
        message: "Only a channel that @everyone can read and that is not age-restricted can be published.")
}
