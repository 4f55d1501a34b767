import FluxCore
import FluxStore

/// Publishing channels. Visitors never read what a member could not, so a change that closes a channel also unpublishes it.
extension GuildState {
    mutating func setPublished(
        _ isPublished: Bool, _ id: ChannelID, _ request: GuildRequest
    ) throws(APIError) -> GuildPlan {
        let held = try checkedPermissions(of: request.callerID, in: id, at: request.now)
        guard held.contains(.publishChannels) else { throw .missingPermissions }
        guard let old = channels[id], old.kind.isPublishable else { throw .wrongChannelKind }
        var channel = old
        channel.publication = isPublished ? try readPublication(of: old, request) : nil
        if channel.publication?.includesPast == true, old.publication?.includesPast != true {
            guard held.contains(.readMessageHistory) else { throw .missingPermissions }
        }
        return GuildPlan(
            changes: channel == old ? [] : [.channelUpdated(channel)], reply: .ok { channel.write(to: &$0) })
    }

    private func readPublication(of channel: Channel, _ request: GuildRequest) throws(APIError) -> Publication {
        var publication = channel.publication ?? Publication(publishedAt: request.now)
        var reader = request.reader
        reader.bool("include_past").apply(to: &publication.includesPast, default: false)
        reader.string("invite_code", length: 1...32).apply(to: &publication.inviteCode)
        if let code = publication.inviteCode, code != channel.publication?.inviteCode,
            invites[code]?.isSpent(at: request.now) != false || invites[code]?.channelID != channel.id
        {
            reader.refuse("invite_code", code: "INVITE_INVALID", message: "Not a valid invite to this channel.")
        }
        try reader.finish()
        guard mayBePublic(channel) else { throw .channelNotPublishable }
        return publication
    }

    /// Takes the publication from a changed channel that may not be public any more.
    func unpublishIfClosed(_ channel: inout Channel) {
        if channel.publication != nil, !mayBePublic(channel) { channel.publication = nil }
    }

    /// The changes of a plan, with the end of the publications that they rule out, and of the invites that no page shows any more.
    func unpublishingClosedChannels(_ changes: [GuildChange]) -> [GuildChange] {
        let changes = changes.flatMap { change -> [GuildChange] in
            switch change {
            case .channelUpdated(var channel):
                unpublishIfClosed(&channel)
                return [.channelUpdated(channel)]
            case .roleUpdated(let role) where role.id == guild.id:
                let closed = orderedChannels.filter { $0.publication != nil && !mayBePublic($0, everyone: role) }
                return [change]
                    + closed.map { old in
                        var channel = old
                        channel.publication = nil
                        return .channelUpdated(channel)
                    }
            default: return [change]
            }
        }
        return changes + deletionsOfJoinInvites(after: changes)
    }

    /// Search engines keep the code of a Join button, so it ends with the button.
    private func deletionsOfJoinInvites(after changes: [GuildChange]) -> [GuildChange] {
        var codes: Set<String> = []
        for case .channelUpdated(let channel) in changes {
            guard let code = channels[channel.id]?.publication?.inviteCode, invites[code] != nil else { continue }
            if code != channel.publication?.inviteCode { codes.insert(code) }
        }
        return codes.sorted().map { .inviteDeleted(code: $0) }
    }

    private func mayBePublic(_ channel: Channel, everyone: Role? = nil) -> Bool {
        let base = (everyone ?? roles[guild.id])?.permissions ?? []
        let held = PermissionComputation.inChannel(
            base: base, guildID: guild.id, memberID: UserID(0), hasRole: { _ in false },
            overwrites: channel.overwrites.filter { $0.kind == .role }, isTimedOut: false)
        return channel.kind.isPublishable && !channel.nsfw && held.contains([.viewChannel, .readMessageHistory])
    }

    func publicationStatements(for channel: Channel) -> [Statement] {
        guard channel.publication != channels[channel.id]?.publication else { return [] }
        return [.setPublication(channel.publication, of: channel.id)]
    }
}

extension APIError {
    fileprivate static let channelNotPublishable = APIError(
        status: 400, code: 910_021,
        message: "Only a channel that @everyone can read and that is not age-restricted can be published.")
}
