import FluxCore

/// The roles and single members that may view a channel, here or at its source. A role has the same id on both sides.
struct ChannelViewers {
    private let isOpen: Bool
    /// Administrators are left out, because no channel can be hidden from them.
    private var roles: [RoleID: Bool] = [:]
    /// The members whom an overwrite of their own lets in, and those whom it keeps out.
    private var allowed: Set<UserID> = []
    private var denied: Set<UserID> = []

    /// - Parameter account: a member's id here, which a claim changes. Nil leaves them out.
    init(roles: some Collection<Role>, overwrites: [Overwrite], in guild: GuildID, account: (UserID) -> UserID?) {
        for overwrite in overwrites where overwrite.kind == .member {
            guard let member = account(overwrite.id) else { continue }
            if overwrite.allow.contains(.viewChannel) {
                allowed.insert(member)
            } else if overwrite.deny.contains(.viewChannel) {
                denied.insert(member)
            }
        }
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

    /// Whether the other side may show it to somebody that it is hidden from. Members' roles are unknown, so only an overwrite matches theirs.
    func isMorePrivate(than other: ChannelViewers) -> Bool {
        let keepsOutRole = roles.contains { !$0.value && other.roles[$0.key] == true }
        if keepsOutRole || !denied.isSubset(of: other.denied) { return true }
        return !isOpen && (other.isOpen || !other.allowed.isSubset(of: allowed))
    }
}
