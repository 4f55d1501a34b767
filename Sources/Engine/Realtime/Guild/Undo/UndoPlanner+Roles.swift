import FluxCommands
import FluxCore

/// Undoes the creation, the changes and the deletion of a role, and a new order of roles.
extension UndoPlanner {
    mutating func undoRole(_ id: RoleID) throws(APIError) {
        guard let role = state.roles[id] else { return try restore(id) }
        result.name = role.name
        guard item.isNew else { return try undoChanges(of: role) }
        if let count = state.roleHolders[id]?.count, count > 0 { result.remark("holders", count: count) }
        try delete(with: .deleteRole(id))
    }

    /// - Parameter role: it is in `state`.
    mutating func undoChanges(of role: Role) throws(APIError) {
        var fields = try formerFields(of: role.auditedObject, in: item.updates)
        result.name = fields["name"]?.stringValue ?? role.name
        let colors = fields.keeping(["secondary_color", "tertiary_color"])
        if colors.objectValue?.isEmpty == false { fields = fields.overlaid(with: ["colors": colors]) }
        try update(.updateRole(role.id), fields)
    }

    /// The roles that one request moved have swapped places among themselves. They swap back, wherever those places are by now.
    mutating func undoRoleOrder() throws(APIError) {
        let moves = item.entries.compactMap { entry -> (role: Role, old: Int, new: Int)? in
            guard let role = entry.targetID.flatMap({ state.roles[$0] }) else { return nil }
            return (
                role, entry.value(of: "position", "old_value").intValue ?? 0,
                entry.value(of: "position", "new_value").intValue ?? 0
            )
        }
        let present = moves.map(\.role).sorted { $0.position < $1.position }
        let former = moves.sorted { $0.old < $1.old }.map(\.role)
        guard present != former else { return }
        guard present == moves.sorted(by: { $0.new < $1.new }).map(\.role) else {
            return result.skip("position", because: .changedSince)
        }
        func names(_ roles: [Role]) -> JSON {
            .array(roles.reversed().map { ["id": JSON($0.id), "name": .string($0.name)] })
        }
        result.change("roles", from: names(present), to: names(former))
        try run(.reorderRoles, .array(zip(former, present).map { ["id": JSON($0.id), "position": JSON($1.position)] }))
    }
}
