import FluxCore
import FluxStore

/// Pauses a channel while it is more private on one side. The cursors stay, so it catches up once both sides agree.
extension ChannelBridge {
    /// What Discord has said of the channel's permissions. A missing part is asked for.
    struct RemotePermissions {
        var roles: [Role]?
        var overwrites: [Overwrite]?
        /// The inbox's count before they were read.
        var changes = 0
        /// In case the gateway is silent.
        let expiry = ContinuousClock.now + .seconds(60)
    }

    private struct Paused: Error, CustomStringConvertible {
        let side: String

        var description: String {
            "Paused: this channel is more private \(side). Let the same roles and members view it on both sides."
        }
    }

    /// Call it after reading a message, so that the permissions are no older than the text.
    func requireSameViewers() async throws {
        try await readRemotePermissions()
        let (roles, overwrites) = try await GuildLoading(database).permissions(in: id, of: bridge.guild)
        let members = (overwrites + (remote.overwrites ?? [])).filter { $0.kind == .member }.map(\.id)
        let claimants = members.isEmpty ? [:] : try await authors.claimants(among: members)
        // The bridge's bot has to be let into a private channel there.
        func account(_ member: UserID) -> UserID? { member == bot ? nil : claimants[member] ?? member }
        // An author's overwrite that a claim has left behind does not bind the claimant.
        let here = ChannelViewers(roles: roles, overwrites: overwrites, in: bridge.guild) {
            claimants[$0] == nil ? account($0) : nil
        }
        let there = ChannelViewers(
            roles: remote.roles ?? [], overwrites: remote.overwrites ?? [], in: bridge.guild, account: account)
        if there.isMorePrivate(than: here) { throw Paused(side: "on Discord than here") }
        if here.isMorePrivate(than: there) { throw Paused(side: "here than on Discord") }
    }

    private func readRemotePermissions() async throws {
        let changes = inbox.permissionChanges
        if remote.expiry < .now || remote.changes != changes { remote = RemotePermissions(changes: changes) }
        if remote.roles == nil {
            // A bot's own role has no members here.
            let roles = try await client.get("/guilds/\(bridge.guild)").elements("roles")
            remote.roles = roles.filter { $0["tags"]?["bot_id"]?.snowflakeValue == nil }.compactMap { json in
                var reader = BodyReader(json)
                return Role(imported: &reader, guildID: bridge.guild)
            }
        }
        if remote.overwrites == nil {
            let channel = try await client.get("/channels/\(id)")
            remote.overwrites = channel.elements("permission_overwrites").compactMap { json in
                var reader = BodyReader(json)
                return Overwrite(imported: &reader)
            }
        }
    }
}
