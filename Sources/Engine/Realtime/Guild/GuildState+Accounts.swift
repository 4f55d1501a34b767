import FluxCore

extension GuildState {
    /// Returns the guild changes that follow from an update of a member's account. A deleted account stops being a member. People give
    /// their guilds away before deleting; a guild given to them at that moment is handed on, or ends if it has no other people.
    func changes(with user: User, evenIfKnown: Bool = false) -> [GuildChange] {
        guard !isDeleted else { return [] }
        guard let known = members[user.id]?.user else {
            return user.isDeleted ? liftedRestrictions(of: user.id) : changes(withSuspendedBot: user)
        }
        var changes: [GuildChange] = known == user && !evenIfKnown ? [] : [.userChanged(user)]
        guard user.isDeleted else { return changes }
        if guild.ownerID == user.id {
            guard let heir = heir(of: user.id) else { return [.guildDeleted] }
            var handedOn = guild
            handedOn.ownerID = heir
            changes.append(.guildUpdated(handedOn))
        }
        return changes + departure(of: [user.id], keepingRestrictionsFrom: nil)
    }

    /// The person with the highest role, of those who are longest here.
    private func heir(of owner: UserID) -> UserID? {
        members.values.filter { $0.user.id != owner && !$0.user.isBot }.map(\.member).max { one, other in
            let (lower, higher) = (place(of: one), place(of: other))
            return lower == higher ? one.joinedAt > other.joinedAt : lower < higher
        }?.userID
    }
}
