import FluxCore

/// An operation on a guild's screening, join requests, onboarding or welcome screen. The raw value is its number between nodes.
public enum NewMemberOperation: UInt8, Sendable, CaseIterable {
    /// Body: `invite_code`, with which a stranger may read the form.
    case screening = 1
    case updateScreening = 2
    /// A pending member accepts the rules, or an applicant sends the form. Body: `version`, `form_fields`.
    case submitRequest = 3
    case withdrawRequest = 4
    /// Body: `action`, `rejection_reason`.
    case reviewRequest = 5
    case onboarding = 6
    case updateOnboarding = 7
    /// Body: `onboarding_responses`.
    case answerOnboarding = 8
    case welcomeScreen = 9
    case updateWelcomeScreen = 10

    package var isRead: Bool { self == .screening || self == .onboarding || self == .welcomeScreen }
}

extension APIError {
    package static let unknownJoinRequest = APIError(status: 404, code: 150_016, message: "Unknown Join Request")
    package static let joinRequestSubmitted = APIError(
        status: 400, code: 150_002, message: "The join request has been submitted already.")
    package static let rejectedRecently = APIError(
        status: 400, code: 150_024, message: "A rejected join request cannot be replaced or withdrawn for 24 hours.")
    package static let joinRequestReviewed = APIError(
        status: 400, code: 910_030, message: "The join request has been reviewed already.")
    /// A rejected person has applied again after approval was turned off.
    package static let noApplications = APIError(
        status: 403, code: 910_032, message: "This guild takes no applications. Join it by an invite.")
    package static let noOnboarding = APIError(status: 400, code: 910_033, message: "This guild has no onboarding.")
}
