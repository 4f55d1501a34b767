import FluxCore

/// Checks what members write against the lockdown, the limits for new members and the rules.
extension GuildState {
    /// The outcome of the rules for one text.
    struct Verdict {
        var hits: [(rule: ModerationRule, match: RuleFilter.Match)] = []
        var refusal: APIError?
    }

    /// The reason why a member may write nowhere in the guild now, if there is one.
    mutating func silence(of userID: UserID, at now: Timestamp) -> APIError? {
        if isReadOnly(userID, at: now) { return .missingPermissions }
        if isNewcomer(userID, at: now) { return .verificationTooHigh }
        guard let from = safety.lockdownFrom, let joinedAt = arrival(ofUntrusted: userID), joinedAt >= from else {
            return nil
        }
        return .lockedDown
    }

    /// Nil for bots, moderators and those who bypass verification. A role alone earns no trust: welcome bots give one to everybody.
    private mutating func arrival(ofUntrusted userID: UserID) -> Timestamp? {
        guard let member = members[userID]?.member, !botIDs.contains(userID),
            member.flags & Member.bypassesVerification == 0,
            permissions(of: userID).isDisjoint(with: .moderating)
        else { return nil }
        return member.joinedAt
    }

    /// Whether the limits for new members apply.
    mutating func isLimited(_ userID: UserID, at now: Timestamp) -> Bool {
        guard safety.newMinutes > 0, let joinedAt = arrival(ofUntrusted: userID) else { return false }
        return joinedAt.adding(seconds: Int64(safety.newMinutes) * 60) > now
    }

    /// Whether any message needs a look.
    var screensMessages: Bool { safety.newMinutes > 0 || !filters.isEmpty }

    mutating func beginPause(of userID: UserID, at now: @autoclosure () -> Timestamp) {
        if safety.pauseSeconds > 0, isLimited(userID, at: now()) { lastSends[userID] = now() }
    }

    /// Remembers an accepted message while a rule looks for repeats.
    mutating func remember(_ message: Message, at now: @autoclosure () -> Timestamp) {
        guard filters.contains(where: { $0.rule.trigger == .spam && $0.rule.isEnabled }) else { return }
        recentMessages.record(message, at: now())
    }

    mutating func screen(_ message: Message, isNew: Bool, at now: Timestamp) -> Verdict {
        let (userID, text) = (message.authorID, message.screenedText)
        let mentions = message.mentions.count + message.mentionRoles.count
        var verdict = verdict(
            on: text, mentions: mentions, by: userID, in: message.channelID, isCopy: message.isCrosspostCopy
        ) { state in
            isNew && state.recentMessages.isRepeat(message, at: now)
                || state.advertisesToEveryone(message, at: now)
        }
        guard verdict.refusal == nil, isLimited(userID, at: now) else { return verdict }
        if !safety.allowsLinks, Self.mayHaveLink(text) || message.linksToFiles {
            verdict.refusal = .blocked("New members cannot post links yet.")
        } else if !safety.allowsFiles, message.showsFiles {
            verdict.refusal = .blocked("New members cannot post files yet.")
        } else if mentions > safety.mentionLimit || message.mentionEveryone {
            verdict.refusal = .blocked("New members can mention at most \(safety.mentionLimit) people in a message.")
        } else if isNew, let end = lastSends[userID]?.adding(seconds: Int64(safety.pauseSeconds)), end > now {
            // The message will come again, so the rules act then.
            return Verdict(refusal: .rateLimited(retryAfter: Double(end.microseconds - now.microseconds) / 1e6))
        }
        return verdict
    }

    /// Refuses the name of a thread that would be blocked as a message.
    mutating func screen(title: String, by userID: UserID, in channelID: ChannelID, at now: Timestamp) throws(APIError)
    {
        guard verdict(on: title, mentions: 0, by: userID, in: channelID).refusal == nil,
            safety.allowsLinks || !isLimited(userID, at: now) || !Self.mayHaveLink(title)
        else { throw .titleBlocked }
    }

    /// A link for `@everyone` or `@here` from somebody who may not notify them: the usual message of a stolen account.
    private mutating func advertisesToEveryone(_ message: Message, at now: Timestamp) -> Bool {
        ScannedMentions(scanning: message.content).everyone
            && !permissions(of: message.authorID, in: message.channelID, at: now).contains(.mentionEveryone)
            && Self.mayHaveLink(message.content)
    }

    /// True also for a text that is too long to check.
    private static func mayHaveLink(_ text: String) -> Bool {
        var steps = RuleFilter.stepLimit
        return FoldedText(text, steps: &steps).map { $0.link(outside: []) != nil } ?? true
    }

    /// - Parameters:
    ///   - isCopy: of another guild's announcement. It is checked like a member without roles, though other webhooks are exempt.
    ///   - isSpam: the signs of spam that the text alone does not show.
    private mutating func verdict(
        on text: String, mentions: Int, by userID: UserID, in channelID: ChannelID, isCopy: Bool = false,
        isSpam: (inout GuildState) -> Bool = { _ in false }
    ) -> Verdict {
        var verdict = Verdict()
        guard let held = isCopy ? [] : members[userID]?.member.roles, !botIDs.contains(userID),
            !permissions(of: userID).contains(.manageGuild)
        else { return verdict }
        let parentID = channel(channelID)?.parentID
        let places = [channelID, parentID, parentID.flatMap { channels[$0]?.parentID }]
        var steps = RuleFilter.stepLimit
        var folded: FoldedText?
        for filter in filters where filter.rule.isEnabled {
            let rule = filter.rule
            guard !rule.exemptRoles.contains(where: { $0 == guild.id || held.contains($0) }),
                !rule.exemptChannels.contains(where: { places.contains($0) })
            else { continue }
            if folded == nil, rule.trigger != .mentions { folded = FoldedText(text, steps: &steps) }
            var match = filter.match(folded ?? FoldedText(""), mentions: mentions, steps: &steps)
            if match == nil, rule.trigger == .spam, isSpam(&self) { match = RuleFilter.Match() }
            guard steps >= 0 else {
                return Verdict(
                    hits: verdict.hits, refusal: .blocked("The message is too long for this guild's filters."))
            }
            guard let match else { continue }
            verdict.hits.append((rule, match))
            for case .block(let explanation) in rule.actions where verdict.refusal == nil {
                verdict.refusal = .blocked(explanation)
            }
        }
        return verdict
    }
}
