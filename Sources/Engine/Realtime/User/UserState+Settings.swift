import FluxCore

/// Settings (protocol 9.5).
extension UserState {
    func updateSettings(_ body: JSON, _ planning: UserPlanning) throws(APIError) -> UserPlan {
        let patch = try object(body)
        let merged = try settings.merging(patch)
        var changes: [UserChange] = [.settings(merged, patch: patch)]
        if settings.readReceipts, !merged.readReceipts {
            // Only in DMs are there any, and what is not there is no harm.
            changes.append(.receiptsWithdrawn(readMarks.keys.sorted()))
        }
        return UserPlan(
            changes: patch.isEmpty ? [] : changes, reply: .ok { $0.json(merged.shown(locale: locale)) })
    }

    /// Returns the settings changes for guilds that the user joins.
    func joining(_ guilds: [GuildID]) -> [UserChange] {
        guard let patch = settings.joining(guilds), let merged = try? settings.merging(patch) else { return [] }
        return [.settings(merged, patch: patch)]
    }

    private func object(_ body: JSON) throws(APIError) -> JSONObject {
        try BodyReader(body).finish()
        return body.objectValue ?? JSONObject()
    }
}
