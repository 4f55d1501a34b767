/// What decided the permissions in a guild when an undo began. Between two of its items, nobody has more than these gave them.
///
/// No order of the items is safe, because one role, channel or member can both gain and lose. Member lists and previews
/// ignore the ceiling. Retention pauses under it, because no order keeps a channel from following a shorter policy in
/// between either.
package struct PermissionCeiling: Sendable, Equatable {
    package let undoID: Snowflake
    package let roles: [RoleID: Permissions]
    package let positions: [RoleID: Int]
    /// By channel and target. Every channel has an entry.
    package let overwrites: [ChannelID: [Snowflake: Overwrite]]
    /// The roles of the people whose roles the undo changes. Restoring a role does not count, because it is missing from `roles`.
    package let memberRoles: [UserID: [RoleID]]
    /// The people with an overwrite of their own.
    package let individuals: Set<UserID>

    package init(
        undoID: Snowflake, roles: [RoleID: Permissions], positions: [RoleID: Int], overwrites: [ChannelID: [Overwrite]],
        memberRoles: [UserID: [RoleID]]
    ) {
        (self.undoID, self.roles, self.positions, self.memberRoles) = (undoID, roles, positions, memberRoles)
        self.overwrites = overwrites.mapValues { Dictionary($0.map { ($0.id, $0) }) { first, _ in first } }
        individuals = Set(overwrites.values.joined().filter { $0.kind == .member }.map(\.id))
    }
}

/// The stored form: `roles`, `positions`, `channels` and `members` are lists of pairs, each of an id and its value.
extension PermissionCeiling {
    /// Reads `json` back; nil for anything else.
    package init?(json: JSON) {
        func overwrite(_ json: JSON) -> Overwrite? {
            guard let id = json["id"]?.snowflakeValue, let kind = json["type"]?.intValue.flatMap(Overwrite.Kind.init),
                let allow = json["allow"].flatMap(Permissions.init(json:)),
                let deny = json["deny"].flatMap(Permissions.init(json:))
            else { return nil }
            return Overwrite(id: id, kind: kind, allow: allow, deny: deny)
        }
        guard let undoID = json["undo_id"]?.snowflakeValue,
            let roles = Self.table(json["roles"], of: Permissions.init(json:)),
            let positions = Self.table(json["positions"], of: \.intValue),
            let overwrites = Self.table(json["channels"], of: { Self.list($0, of: overwrite) }),
            let memberRoles = Self.table(json["members"], of: { Self.list($0, of: \.snowflakeValue) })
        else { return nil }
        self.init(undoID: undoID, roles: roles, positions: positions, overwrites: overwrites, memberRoles: memberRoles)
    }

    package var json: JSON {
        func pairs<Value>(_ table: [Snowflake: Value], _ write: (Value) -> JSON) -> JSON {
            .array(table.map { [JSON($0.key), write($0.value)] })
        }
        return [
            "undo_id": JSON(undoID), "roles": pairs(roles) { .string(String($0.rawValue)) },
            "positions": pairs(positions) { JSON($0) },
            "channels": pairs(overwrites) { .array($0.values.map { one in .written { one.write(to: &$0) } }) },
            "members": pairs(memberRoles) { .array($0.map { JSON($0) }) },
        ]
    }

    private static func list<Value>(_ json: JSON?, of read: (JSON) -> Value?) -> [Value]? {
        guard let elements = json?.arrayValue else { return nil }
        let values = elements.compactMap(read)
        return values.count == elements.count ? values : nil
    }

    private static func table<Value>(_ json: JSON?, of read: (JSON) -> Value?) -> [Snowflake: Value]? {
        let pairs = list(json) { pair -> (Snowflake, Value)? in
            guard let parts = pair.arrayValue, parts.count == 2, let id = parts[0].snowflakeValue else { return nil }
            return read(parts[1]).map { (id, $0) }
        }
        return pairs.map { Dictionary($0) { first, _ in first } }
    }
}
