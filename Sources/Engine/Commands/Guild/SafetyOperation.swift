import FluxCore

/// An operation on a guild's moderation rules or safety settings. The raw value is its number between nodes.
public enum SafetyOperation: UInt8, Sendable, CaseIterable {
    case listRules = 1
    case rule = 2
    case createRule = 3
    case updateRule = 4
    case deleteRule = 5
    case settings = 6
    case updateSettings = 7
    /// Body: `joined_within_minutes`.
    case beginLockdown = 8
    case endLockdown = 9
    /// From a channel: a rule matched the caller's message. Body: the fields of AUTO_MODERATION_ACTION_EXECUTION, without `action`.
    case enforce = 10
    /// The caller has proved to the edge who they are.
    case confirm = 11
    case listHolds = 12
    /// The id is the account's.
    case liftHold = 13
    /// Refuses a caller whom a hold stops, for a change that the guild does not make itself.
    case checkHold = 14

    package var isRead: Bool { [.listRules, .rule, .settings, .listHolds, .checkHold].contains(self) }
}

extension APIError {
    package static let unknownRule = APIError(status: 404, code: 0, message: "Unknown Auto Moderation Rule")
    package static let titleBlocked = APIError(
        status: 400, code: 200001, message: "Title was blocked by automatic moderation")
    package static let lockedDown = APIError(
        status: 403, code: 200000, message: "New members cannot write during the lockdown.")

    /// AutoMod or a limit for new members has blocked the message. A rule's `custom_message` replaces the text.
    package static func blocked(_ explanation: String?) -> APIError {
        APIError(status: 400, code: 200000, message: explanation ?? "Message was blocked by automatic moderation")
    }
}
