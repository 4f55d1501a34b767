import FluxCore

/// The caller of a command, who is a member.
struct ActingMember {
    let member: Member
    let place: HierarchyPlace
    /// Timed out or pending. Never true of an administrator.
    let isReadOnly: Bool
    /// In the guild as a whole.
    let permissions: Permissions

    init(member: Member, place: HierarchyPlace, base: Permissions, isReadOnly: Bool) {
        self.member = member
        self.place = place
        self.isReadOnly = isReadOnly && !base.contains(.administrator)
        permissions = self.isReadOnly ? base.intersection(.whileTimedOut) : base
    }

    var userID: UserID { member.userID }
    var isOwner: Bool { place == .owner }

    /// Refuses those who lack a permission in the guild as a whole.
    func require(_ needed: Permissions) throws(APIError) {
        guard permissions.isSuperset(of: needed) else { throw .missingPermissions }
    }
}
