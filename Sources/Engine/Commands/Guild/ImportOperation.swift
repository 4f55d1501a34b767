import FluxCore

/// An operation on an imported guild. The raw value is its number between nodes.
public enum ImportOperation: UInt8, Sendable, CaseIterable {
    /// Body: `GuildAdditions`. The server acts. Reply: `skipped`, the ids that a limit has kept out.
    case add = 1
    /// An administrator gives a member an author's rights. Body: `AuthorRights`. Reply: those that the member has gained.
    case grant = 2
    /// As `grant`, for a caller whose proof the edge has checked. They join if the author was a member, and neither was removed here.
    case grantProven = 3
    /// An administrator takes back what a claim gave. Body: the reply of its grant.
    case revoke = 4
}

extension APIError {
    /// The author was no member. The proof stays valid.
    package static let needsInvite = APIError(
        status: 403, code: 910_040, message: "Join the guild by an invite first, then open this link again.")
    /// The person or the author was kicked, pruned or once banned. The proof stays valid, but gives no roles.
    package static let removedFromGuild = APIError(
        status: 403, code: 910_046,
        message: "You were removed from this guild. Join it by a new invite, then open this link again.")
}
