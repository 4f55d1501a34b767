/// What can decide a permission. The raw value is its name in the API.
package enum PermissionSource: String, Sendable, CaseIterable {
    case owner
    case administrator
    /// A role grants it, or none does.
    case roles
    case everyoneOverwrite = "everyone_overwrite"
    case roleOverwrite = "role_overwrite"
    case memberOverwrite = "member_overwrite"
    /// In a thread, SEND_MESSAGES follows SEND_MESSAGES_IN_THREADS.
    case thread
    case needsView = "needs_view_channel"
    case needsSend = "needs_send_messages"
    case timeout
    case screening
    case privateThread = "private_thread"
}

/// Whether a member has one permission in a channel, and why.
package struct PermissionDecision: Sendable, Equatable {
    package var permission: Permissions
    package var isAllowed: Bool
    package var source: PermissionSource
    /// The roles whose permissions or overwrites decide it.
    package var roleIDs: [RoleID] = []
}

extension PermissionComputation {
    /// Runs the computation, and returns its decision on each named permission.
    /// - Parameter roles: the member's, `@everyone` included.
    package static func explain(
        _ member: Member, in guild: Guild, roles: [Role], overwrites: [Overwrite], inThread: Bool, at now: Timestamp
    ) -> [PermissionDecision] {
        let isOwner = member.userID == guild.ownerID
        let base = base(isOwner: isOwner, everyone: [], roles: roles.map(\.permissions))
        let first: PermissionSource = isOwner ? .owner : base.contains(.administrator) ? .administrator : .roles
        let roleIDs = Set(member.roles)
        var steps: [(source: PermissionSource, decided: Permissions)] = []
        let held = inChannel(
            base: base, guildID: guild.id, memberID: member.userID, hasRole: roleIDs.contains, overwrites: overwrites,
            isTimedOut: member.isReadOnly(at: now), inThread: inThread, trace: { steps.append(($0, $1)) })
        let ofRoles = overwrites.filter { $0.kind == .role && roleIDs.contains($0.id) }
        let named = (0..<UInt64(64)).map { Permissions(rawValue: 1 << $0) }.filter(Permissions.all.contains)
        return named.map { permission in
            let isAllowed = held.contains(permission)
            let source = steps.last { $0.decided.contains(permission) }?.source ?? first
            var decision = PermissionDecision(permission: permission, isAllowed: isAllowed, source: source)
            switch source {
            case .administrator: decision.roleIDs = roles.filter { $0.permissions.contains(.administrator) }.map(\.id)
            case .roles: decision.roleIDs = roles.filter { $0.permissions.contains(permission) }.map(\.id)
            case .everyoneOverwrite: decision.roleIDs = [guild.id]
            case .roleOverwrite:
                decision.roleIDs = ofRoles.filter { (isAllowed ? $0.allow : $0.deny).contains(permission) }.map(\.id)
            case .timeout where !member.isTimedOut(at: now): decision.source = .screening
            default: break
            }
            return decision
        }
    }
}
