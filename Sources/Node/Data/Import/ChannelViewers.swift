import FluxCore

/// The roles that may view a channel, here or at its source. A role has the same id on both sides.
struct ChannelViewers {
    private let isOpen: Bool
    /// Administrators are left out, because no channel can be hidden from them.
    private var roles: [RoleID: Bool] = [:]

    init(roles: some Collection<Role>, overwrites: [Overwrite], in guild: GuildID) {
        let everyone = roles.first { $0.id == guild }?.permissions ?? []
        func views(_ role: Role?) -> Bool {
            PermissionComputation.inChannel(
                base: everyone.union(role?.permissions ?? []), guildID: guild, memberID: UserID(0),
                hasRole: { $0 == role?.id }, overwrites: overwrites, isTimedOut: false
            ).contains(.viewChannel)
        }
        isOpen = views(nil)
        for role in roles where !role.permissions.contains(.administrator) { self.roles[role.id] = views(role) }
    }

    /// Whether it is private, and the other side shows it to everyone or to a role that it is hidden from.
    func isMorePrivate(than other: ChannelViewers) -> Bool {
        !isOpen && (other.isOpen || roles.contains { !$0.value && other.roles[$0.key] == true })
    }
}
