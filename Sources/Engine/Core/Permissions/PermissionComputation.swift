/// The computation of protocol 4: what a member may do in a guild and in one of its channels. Pure.
public enum PermissionComputation {
    /// Step 1: the permissions of a member in the guild as a whole. The owner and holders of ADMINISTRATOR have all.
    public static func base(
        isOwner: Bool, everyone: Permissions, roles: some Sequence<Permissions>
    ) -> Permissions {
        if isOwner { return .all }
        var base = everyone
        for role in roles { base.formUnion(role) }
        return base.contains(.administrator) ? .all : base
    }

    /// Steps 2 to 6: the permissions in one channel.
    ///
    /// - Parameters:
    ///   - base: the result of `base(isOwner:everyone:roles:)`; with ADMINISTRATOR in it overwrites and a time-out have
    ///     no effect, because step 1 gives everything (this covers the owner).
    ///   - guildID: also the id of the overwrite of `@everyone`.
    ///   - roles: the member's roles; asked by membership only.
    ///   - isTimedOut: whether a time-out of the member is running.
    ///   - inThread: whether they are for a thread of the channel, where SEND_MESSAGES follows SEND_MESSAGES_IN_THREADS.
    public static func inChannel(
        base: Permissions, guildID: GuildID, memberID: UserID, hasRole: (RoleID) -> Bool, overwrites: [Overwrite],
        isTimedOut: Bool, inThread: Bool = false
    ) -> Permissions {
        inChannel(
            base: base, guildID: guildID, memberID: memberID, hasRole: hasRole, overwrites: overwrites,
            isTimedOut: isTimedOut, inThread: inThread, trace: { _, _ in })
    }

    /// The same. It calls `trace` with each step and the permissions that the step decides, unless a later one does.
    @inline(__always)
    static func inChannel(
        base: Permissions, guildID: GuildID, memberID: UserID, hasRole: (RoleID) -> Bool, overwrites: [Overwrite],
        isTimedOut: Bool, inThread: Bool, trace: (PermissionSource, Permissions) -> Void
    ) -> Permissions {
        if base.contains(.administrator) { return .all }
        var permissions = base
        var roleDeny: Permissions = []
        var roleAllow: Permissions = []
        var everyone: Overwrite?
        var own: Overwrite?
        for overwrite in overwrites {
            switch overwrite.kind {
            case .role:
                if overwrite.id == guildID {
                    everyone = overwrite
                } else if hasRole(overwrite.id) {
                    roleDeny.formUnion(overwrite.deny)
                    roleAllow.formUnion(overwrite.allow)
                }
            case .member:
                if overwrite.id == memberID { own = overwrite }
            }
        }
        func apply(_ source: PermissionSource, deny: Permissions, allow: Permissions = []) {
            // ADMINISTRATOR counts in roles only: an overwrite cannot make one.
            permissions = permissions.subtracting(deny).union(allow).subtracting(.administrator)
            trace(source, deny.union(allow).subtracting(.administrator))
        }
        if let everyone { apply(.everyoneOverwrite, deny: everyone.deny, allow: everyone.allow) }
        apply(.roleOverwrite, deny: roleDeny, allow: roleAllow)
        if let own { apply(.memberOverwrite, deny: own.deny, allow: own.allow) }
        if inThread {
            apply(
                .thread, deny: .sendMessages, allow: permissions.contains(.sendMessagesInThreads) ? .sendMessages : [])
        }
        if !permissions.contains(.viewChannel) { apply(.needsView, deny: permissions) }
        if !permissions.contains(.sendMessages) { apply(.needsSend, deny: permissions.intersection(.needSending)) }
        if isTimedOut { apply(.timeout, deny: permissions.subtracting(.whileTimedOut)) }
        return permissions
    }
}
