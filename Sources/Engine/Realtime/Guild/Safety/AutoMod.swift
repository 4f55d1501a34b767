import FluxCore

/// Checks what is written against the limits for new members and the rules.
extension GuildState {
    /// The outcome of the rules for one text.
    struct Verdict {
        var hits: [(rule: ModerationRule, match: RuleFilter.Match)] = []
        var refusal: APIError?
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
        // The guild has chosen its own stickers. Any other is a picture and a name of the author's choice.
        var message = message
        message.stickers.removeAll { stickers[$0.id] != nil }
        let (userID, kind, text) = (message.authorID, authorKind(of: message), message.screenedText)
        let mentions = message.mentions.count + message.mentionRoles.count
        var verdict = verdict(on: text, mentions: mentions, by: userID, as: kind, in: message.channelID) { state in
            isNew && state.recentMessages.isRepeat(message, at: now)
                || state.advertisesToEveryone(message, at: now)
        }
        guard verdict.refusal == nil, isLimited(userID, as: kind, at: now) else { return verdict }
        if !safety.allowsLinks, Self.mayHaveLink(text) || message.linksToFiles {
            verdict.refusal = .blocked("New members cannot post links yet.")
        } else if !safety.allowsFiles,
            message.showsFiles || message.shownStickers.contains(where: { stickers[$0] == nil })
        {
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
    mutating func screen(
        title: String, by userID: UserID, as kind: AuthorKind? = nil, in channelID: ChannelID, at now: Timestamp
    ) throws(APIError) {
        let kind = kind ?? authorKind(of: userID)
        guard verdict(on: title, mentions: 0, by: userID, as: kind, in: channelID).refusal == nil,
            safety.allowsLinks || !isLimited(userID, as: kind, at: now) || !Self.mayHaveLink(title)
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

    /// An author who is no member is checked like a member without roles.
    /// - Parameter isSpam: the signs of spam that the text alone does not show.
    private mutating func verdict(
        on text: String, mentions: Int, by userID: UserID, as kind: AuthorKind, in channelID: ChannelID,
        isSpam: (inout GuildState) -> Bool = { _ in false }
    ) -> Verdict {
        var verdict = Verdict()
        guard kind.isSubject(to: .autoMod), !permissions(of: userID).contains(.manageGuild) else { return verdict }
        let held = members[userID]?.member.roles ?? []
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
