import FluxCore

/// A member as the guild holds it in memory.
struct MemberEntry: Sendable {
    var member: Member { didSet { forgetBodies() } }
    var user: User { didSet { forgetBodies() } }
    var access: AccessKey
    /// The member object without its user, encoded when first needed.
    private var plain: [UInt8]?
    /// The member object with its user, encoded when first needed.
    private var full: [UInt8]?

    init(member: Member, user: User, access: AccessKey) {
        self.member = member
        self.user = user
        self.access = access
    }

    /// The member object without its user.
    mutating func plainBody() -> [UInt8] {
        if let plain { return plain }
        let body = JSONWriter.encode { member.write(to: &$0, user: nil) }.fitted
        plain = body
        return body
    }

    /// The member object with its user.
    mutating func fullBody() -> [UInt8] {
        if let full { return full }
        let body = JSONWriter.encode { member.write(to: &$0, user: user) }.fitted
        full = body
        return body
    }

    /// Gives or takes one role in place, so that a change of many members seldom allocates.
    mutating func setRole(_ id: RoleID, isHeld: Bool) {
        guard access.has(role: id) != isHeld else { return }
        let place = access.roles.place(for: id)
        if isHeld {
            access.roles.insert(id, at: place)
            member.roles.append(id)
        } else {
            access.roles.remove(at: place)
            member.roles.removeAll { $0 == id }
        }
    }

    private mutating func forgetBodies() {
        plain = nil
        full = nil
    }
}
