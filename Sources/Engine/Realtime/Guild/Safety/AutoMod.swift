import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// A guild's moderation rules, its limits for new members and its lockdown. It checks what is written against them.
struct AutoMod {
    /// The rules, oldest first.
    fileprivate(set) var filters: [RuleFilter] = []
    fileprivate(set) var safety = GuildSafety()
    /// When new members last wrote. Not stored.
    private var lastSends: [UserID: Timestamp] = [:]
    /// Kept while a rule for spam is on. Not stored.
    private var recentMessages = RecentMessages()

    /// The outcome of the rules for one text.
    struct Verdict {
        var hits: [(rule: ModerationRule, match: RuleFilter.Match)] = []
        var refusal: APIError?
    }

    /// Whether any message needs a look.
    var screensMessages: Bool { safety.newMinutes > 0 || !filters.isEmpty }

    static let hooks = GuildSubject(
        kind: .autoMod,
        load: { loaded, state in
            (state.autoMod.filters, state.autoMod.safety) = (loaded.rules.map(RuleFilter.init), loaded.safety)
        },
        memberRemoval: { userID, state in
            state.autoMod.lastSends[userID] = nil
            return []
        })

    /// Begins the sender's pause, and remembers the message while a rule looks for repeats.
    static func accept(_ message: Message, from userID: UserID, at now: () -> Timestamp, _ state: inout GuildState) {
        if state.autoMod.safety.pauseSeconds > 0, state.isLimited(userID, at: now()) {
            state.autoMod.lastSends[userID] = now()
        }
        guard state.autoMod.filters.contains(where: { $0.rule.trigger == .spam && $0.rule.isEnabled }) else { return }
        state.autoMod.recentMessages.record(message, at: now())
    }

    func screen(_ message: Message, isNew: Bool, at now: Timestamp, _ state: inout GuildState) -> Verdict {
        // The guild has chosen its own stickers. Any other is a picture and a name of the author's choice.
        var message = message
        message.stickers.removeAll { state.expressions.stickers[$0.id] != nil }
        let (userID, kind, text) = (message.authorID, state.authorKind(of: message), message.screenedText)
        let mentions = message.mentions.count + message.mentionRoles.count
        var verdict = verdict(on: text, mentions: mentions, by: userID, as: kind, in: message.channelID, &state) {
            isNew && recentMessages.isRepeat(message, at: now) || advertisesToEveryone(message, at: now, &$0)
        }
        guard verdict.refusal == nil, state.isLimited(userID, as: kind, at: now) else { return verdict }
        if !safety.allowsLinks, Self.mayHaveLink(text) || message.linksToFiles {
            verdict.refusal = .blocked("New members cannot post links yet.")
        } else if !safety.allowsFiles,
            message.showsFiles || message.shownStickers.contains(where: { state.expressions.stickers[$0] == nil })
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

    /// Refuses a short text, such as the name of a thread, that would be blocked as a message.
    func screen(
        title: String, by userID: UserID, as kind: AuthorKind? = nil, in channelID: ChannelID, at now: Timestamp,
        _ state: inout GuildState
    ) throws(APIError) {
        let kind = kind ?? state.authorKind(of: userID)
        guard verdict(on: title, mentions: 0, by: userID, as: kind, in: channelID, &state).refusal == nil,
            safety.allowsLinks || !state.isLimited(userID, as: kind, at: now) || !Self.mayHaveLink(title)
        else { throw .titleBlocked }
    }

    /// A link for `@everyone` or `@here` from somebody who may not notify them: the usual message of a stolen account.
    private func advertisesToEveryone(_ message: Message, at now: Timestamp, _ state: inout GuildState) -> Bool {
        ScannedMentions(scanning: message.content).everyone
            && !state.permissions(of: message.authorID, in: message.channelID, at: now).contains(.mentionEveryone)
            && Self.mayHaveLink(message.content)
    }

    /// True also for a text that is too long to check.
    private static func mayHaveLink(_ text: String) -> Bool {
        var steps = RuleFilter.stepLimit
        return FoldedText(text, steps: &steps).map { $0.link(outside: []) != nil } ?? true
    }

    /// An author who is no member is checked like a member without roles.
    /// - Parameter isSpam: the signs of spam that the text alone does not show.
    private func verdict(
        on text: String, mentions: Int, by userID: UserID, as kind: AuthorKind, in channelID: ChannelID,
        _ state: inout GuildState, isSpam: (inout GuildState) -> Bool = { _ in false }
    ) -> Verdict {
        var verdict = Verdict()
        guard kind.isSubject(to: .autoMod), !state.permissions(of: userID).contains(.manageGuild) else {
            return verdict
        }
        let held = state.members[userID]?.member.roles ?? []
        let parentID = state.channel(channelID)?.parentID
        let places = [channelID, parentID, parentID.flatMap { state.channels[$0]?.parentID }]
        var steps = RuleFilter.stepLimit
        var folded: FoldedText?
        for filter in filters where filter.rule.isEnabled {
            let rule = filter.rule
            guard !rule.exemptRoles.contains(where: { $0 == state.id || held.contains($0) }),
                !rule.exemptChannels.contains(where: { places.contains($0) })
            else { continue }
            if folded == nil, rule.trigger != .mentions { folded = FoldedText(text, steps: &steps) }
            var match = filter.match(folded ?? FoldedText(""), mentions: mentions, steps: &steps)
            if match == nil, rule.trigger == .spam, isSpam(&state) { match = RuleFilter.Match() }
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

enum AutoModChange: SubjectChange {
    /// Made, or changed.
    case ruleChanged(ModerationRule)
    case ruleDeleted(ModerationRule)
    case safetyChanged(GuildSafety)

    func statements(_ state: GuildState) -> [Statement] {
        switch self {
        case .ruleChanged(let rule): [.putRule(rule)]
        case .ruleDeleted(let rule): [.deleteRule(rule)]
        case .safetyChanged(let safety): [.putSafety(safety, of: state.id)]
        }
    }

    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] {
        switch self {
        case .ruleChanged(let new):
            let old = try? state.autoMod.rule(new.id)
            return Deed.diff(operation == .safety(.createRule) ? .ruleCreate : .ruleUpdate, new.id, old, new)
        case .ruleDeleted(let old): return Deed.diff(.ruleDelete, old.id, old, nil)
        case .safetyChanged(let new): return Deed.diff(.guildUpdate, state.id, state.autoMod.safety, new)
        }
    }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] {
        func event(_ kind: EventKind, _ rule: ModerationRule) -> [GuildEvent] {
            [GuildEvent(kind, body: rule.json.encoded(), audience: state.bots(holding: .manageGuild, at: now))]
        }
        switch self {
        case .ruleChanged(let rule):
            let (index, filter) = (state.autoMod.filters.firstIndex { $0.rule.id == rule.id }, RuleFilter(rule))
            if let index { state.autoMod.filters[index] = filter } else { state.autoMod.filters.append(filter) }
            return event(index == nil ? .autoModerationRuleCreate : .autoModerationRuleUpdate, rule)
        case .ruleDeleted(let rule):
            state.autoMod.filters.removeAll { $0.rule.id == rule.id }
            return event(.autoModerationRuleDelete, rule)
        case .safetyChanged(let safety):
            state.autoMod.safety = safety
            let readers = [Permissions.banMembers, .manageGuild].flatMap { state.holders(of: $0, in: nil, at: now) }
            let body = safety.json.overlaid(with: ["guild_id": JSON(state.id)])
            return [GuildEvent(.guildSafetyUpdate, body: body.encoded(), audience: .users(Set(readers).sorted()))]
        }
    }
}
