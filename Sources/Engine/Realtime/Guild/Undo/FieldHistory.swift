import FluxCore

/// What some audit entries did to one field.
struct FieldHistory {
    /// Objects of `old_value` and `new_value`, newest first.
    let changes: [JSON]

    /// Whether the log lacks the values, because they were too long or have been erased.
    var isUnrecorded: Bool { changes.allSatisfy(Self.lacksValues) }

    /// The value that the last entry set.
    var newest: JSON { changes.first?["new_value"] ?? JSON.null }

    /// The value before the entries, or the latest that somebody else set between them. Nil if somebody else has set the present one.
    func former(_ present: JSON) -> JSON? {
        var value = present
        for (index, change) in changes.enumerated() {
            let (old, new) = (change["old_value"] ?? JSON.null, change["new_value"] ?? JSON.null)
            // With the old value it has been set back already, for example by the restoration of a category.
            guard !Self.lacksValues(change), value == new || value == old else {
                return index > 0 || present == changes.last?["old_value"] ?? JSON.null ? .some(value) : .none
            }
            value = old
        }
        return .some(value)
    }

    /// Sets back exactly the permissions that the entries changed, so somebody else's change of another one stays, and hides none of theirs.
    func former(bits present: Permissions) -> Permissions {
        changes.reduce(present) { value, change in
            let (old, new) = ((change["old_value"] ?? JSON.null).bits, (change["new_value"] ?? JSON.null).bits)
            return value.subtracting(new.subtracting(old)).union(old.subtracting(new))
        }
    }

    private static func lacksValues(_ change: JSON) -> Bool {
        change["old_value"] == .none && change["new_value"] == .none
    }
}

/// What some audit entries did to one overwrite of a channel.
struct OverwriteHistory {
    let targetID: Snowflake
    /// Newest first, and never empty.
    let entries: [AuditEntry]

    /// Groups the entries of one channel, which come newest first, by the overwrite that they change.
    static func all(in entries: [AuditEntry]) -> [OverwriteHistory] {
        var found: [Snowflake: [AuditEntry]] = [:]
        for entry in entries where [.overwriteCreate, .overwriteUpdate, .overwriteDelete].contains(entry.action) {
            if let id = entry.options["id"]?.snowflakeValue { found[id, default: []].append(entry) }
        }
        return found.sorted { $0.key < $1.key }.map { OverwriteHistory(targetID: $0, entries: $1) }
    }

    var kind: Overwrite.Kind { entries[0].options["type"] == "0" ? .role : .member }

    private func field(_ key: String) -> FieldHistory {
        FieldHistory(changes: entries.compactMap { $0.change(of: key) })
    }

    /// The overwrite before the entries, and whether somebody else's later change stays in it.
    func former(_ present: Overwrite?) -> (overwrite: Overwrite?, isChangedSince: Bool) {
        let existed = entries.last?.action != .overwriteCreate
        guard present != nil || entries[0].action == .overwriteDelete else { return (nil, existed) }
        let (allow, deny): (Permissions, Permissions) = (present?.allow ?? [], present?.deny ?? [])
        var new = Overwrite(
            id: targetID, kind: kind, allow: field("allow").former(bits: allow), deny: field("deny").former(bits: deny))
        // Somebody has since set these to the opposite of what they were.
        let disputed = new.allow.intersection(new.deny).intersection(allow.symmetricDifference(deny))
        new.allow = new.allow.subtracting(disputed).union(allow.intersection(disputed))
        new.deny = new.deny.subtracting(disputed).union(deny.intersection(disputed))
        return (!existed && new.allow.isEmpty && new.deny.isEmpty ? nil : new, !disputed.isEmpty)
    }
}

extension JSON {
    /// Permissions as the API writes them; none for anything else.
    var bits: Permissions { Permissions(rawValue: stringValue.flatMap { UInt64($0) } ?? 0) }

    init(bits: Permissions) { self = .string(String(bits.rawValue)) }
}
