/// A request about a message below `/webhooks/{webhook}/{token}`.
public enum WebhookMessageAction: Sendable {
    case send
    /// These name their message in the segment `message`.
    case get, edit, delete
}

/// Answers the requests of interactions, which share the paths of webhooks. The segment `webhook` is then an application's id.
public protocol FollowUps: Sendable {
    /// Returns nil, without reading the body, if the segment `token` does not have the form of an interaction's.
    func respond(_ action: WebhookMessageAction, _ request: APIRequest) async throws -> APIResponse?
}
