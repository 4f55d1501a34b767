import FluxCluster
import FluxCore

/// An operation on a guild's screening, join requests, onboarding or welcome screen. The raw value is its number between nodes.
public enum NewMemberOperation: UInt8, Sendable, CaseIterable {
    /// Body: `invite_code`, with which a stranger may read the form.
    case screening = 1
    case updateScreening
    /// A pending member accepts the rules, or an applicant sends the form. Body: `version`, `form_fields`.
    case submitRequest
    case withdrawRequest
    /// Body: `action`, `rejection_reason`.
    case reviewRequest
    case onboarding, updateOnboarding
    /// Body: `onboarding_responses`.
    case answerOnboarding
    case welcomeScreen, updateWelcomeScreen

    package static let since = WireVersion(rawValue: 8)

    package var isRead: Bool { self == .screening || self == .onboarding || self == .welcomeScreen }
}

extension APIError {
    package static let unknownJoinRequest = APIError(status: 404, code: 0, message: "Unknown Join Request")
}
