/// Who writes. `isSubject(to:)` alone decides which checks an author must pass (docs/api/moderation.md#kinds-of-author).
///
/// Each case needs an entry in `test_access_authors.py`.
package enum AuthorKind: Sendable {
    /// A person in one of their guilds.
    case member
    /// A member's message, sent later.
    case scheduled
    /// A person in a DM, or any account in a guild that it is not in.
    case stranger
    /// A bot in one of its guilds, or in a DM with a member of one.
    case bot
    /// A bot in a DM with somebody who shares no guild with it. It is checked as its owner.
    case outsideBot
    /// A bot's response to an interaction in a guild.
    case interaction
    case webhook
    /// The copy of another guild's announcement.
    case crosspost
    /// Somebody on the other side of the bridge, member here or not.
    case bridged

    /// A reason to refuse or hold a message. Bans, blocks and closed DMs hold for every kind, so they are not listed.
    package enum Check: Sendable {
        case membership, timeout, slowmode, autoMod, newMemberLimits
        /// The rules to accept, the verification level and the lockdown.
        case verification
        case messageRequest, directMessagePause
    }

    /// Only exemptions are listed, so a new check holds for everybody, and a new kind does not compile without its entry.
    package func isSubject(to check: Check) -> Bool {
        switch self {
        case .member, .scheduled, .stranger, .outsideBot: true
        // Somebody who manages the guild has added these three.
        case .bot:
            switch check {
            case .slowmode, .autoMod, .newMemberLimits, .verification, .messageRequest, .directMessagePause: false
            default: true
            }
        case .interaction, .webhook:
            switch check {
            case .membership, .timeout, .slowmode, .autoMod, .newMemberLimits, .verification: false
            default: true
            }
        // These were written elsewhere, by somebody who can neither be asked to wait nor to verify.
        case .crosspost, .bridged:
            switch check {
            case .membership, .slowmode, .verification: false
            default: true
            }
        }
    }
}
