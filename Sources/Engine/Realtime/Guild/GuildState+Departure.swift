import FluxCore
import FluxStore

/// Leaving and coming back. What a member was given ends with the membership; what they were denied stays.
extension GuildState {
    /// Returns the changes that remove a member, including a bot's managed role.
    /// - Parameter now: nil for an account that is being deleted, of which nothing is kept.
    func departure(of userID: UserID, keepingRestrictionsFrom now: Timestamp?) -> [GuildChange] {
        var changes: [GuildChange] = [.memberRemoved(userID)]
        if let now, let entry = members[userID], !entry.user.isDeleted {
            changes += reducedOverwrites(of: userID, keepingDenials: true) + keptMute(of: entry.member, at: now)
        } else {
            changes += liftedRestrictions(of: userID)
        }
        return changes + deletions(of: roles.values.filter { $0.botID == userID }.map(\.id).sorted())
    }

    /// Returns the changes that remove every overwrite and stored mute of an account.
    func liftedRestrictions(of userID: UserID) -> [GuildChange] {
        reducedOverwrites(of: userID, keepingDenials: false) + forgottenMute(of: userID)
    }

    /// Returns the changes that admit somebody, with the mute and the running time-out that they left with.
    func arrival(of user: User, roles: [RoleID] = [], at now: Timestamp) -> [GuildChange] {
        arrival(of: user, as: newMember(user.id, roles: roles, at: now))
    }

    func arrival(of user: User, as member: Member) -> [GuildChange] {
        [.memberAdded(member, user)] + forgottenMute(of: user.id)
    }

    /// A member with the restrictions that they had when they left.
    func newMember(_ userID: UserID, roles: [RoleID], at now: Timestamp) -> Member {
        let kept = absentMutes[userID]
        return Member(
            userID: userID, guildID: guild.id, roles: roles, joinedAt: now, deaf: kept?.deaf ?? false,
            mute: kept?.mute ?? false, timedOutUntil: absentTimeOuts[userID].flatMap { $0 > now ? $0 : nil })
    }

    private func reducedOverwrites(of userID: UserID, keepingDenials: Bool) -> [GuildChange] {
        guard individualOverwrites[userID] != nil else { return [] }
        return orderedChannels.compactMap { old in
            guard let index = old.overwrites.firstIndex(where: { $0.id == userID }) else { return nil }
            var channel = old
            // An overwrite that both allows and denies a permission allows it.
            let denied = old.overwrites[index].deny.subtracting(old.overwrites[index].allow)
            if keepingDenials, !denied.isEmpty {
                channel.overwrites[index] = Overwrite(id: userID, kind: .member, allow: [], deny: denied)
            } else {
                channel.overwrites.remove(at: index)
            }
            return channel == old ? nil : .channelUpdated(channel)
        }
    }

    /// At the limit, the mute of the person who left first makes room.
    private func keptMute(of member: Member, at now: Timestamp) -> [GuildChange] {
        guard member.mute || member.deaf else { return forgottenMute(of: member.userID) }
        let kept = GuildChange.absentMuteSet(
            member.userID, AbsentMute(mute: member.mute, deaf: member.deaf, leftAt: now))
        guard absentMutes.count >= GuildLimits.absentMutes,
            let oldest = absentMutes.min(by: { $0.value.leftAt < $1.value.leftAt })
        else { return [kept] }
        return [.absentMuteSet(oldest.key, nil), kept]
    }

    private func forgottenMute(of userID: UserID) -> [GuildChange] {
        absentMutes[userID] == nil ? [] : [.absentMuteSet(userID, nil)]
    }
}
