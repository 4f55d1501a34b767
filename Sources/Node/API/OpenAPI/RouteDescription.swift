import FluxCore

/// The facts about a route that the route table does not have: its purpose, its input and its answer.
struct RouteDescription: Sendable {
    /// The method and the path as they are registered, such as `GET /users/{user}`.
    let route: String
    let summary: String
    /// The segments that differ from the usual one of their name.
    let path: [String: Schema]
    /// Objects with a property for each parameter.
    let query: Schema
    let headers: Schema
    let body: Schema?
    /// Whether the body may also be a form with files.
    let takesFiles: Bool
    /// The successful answers by status; nil for one without a body.
    let answers: [Int: Schema?]
    let mediaType: String

    /// Without `answer` and `answers`, the route answers 204.
    init(
        _ route: String, _ summary: String, path: [String: Schema] = [:], query: Schema = [:], headers: Schema = [:],
        body: Schema? = nil, takesFiles: Bool = false, answer: Schema? = nil, answers: [Int: Schema?]? = nil,
        mediaType: String = "application/json"
    ) {
        self.route = route
        self.summary = summary
        self.path = path
        self.query = query
        self.headers = headers
        self.body = body
        self.takesFiles = takesFiles
        self.answers = answers ?? [answer == nil ? 204 : 200: answer]
        self.mediaType = mediaType
    }

    /// All descriptions, by the tag of their subject.
    static var subjects: KeyValuePairs<String, [RouteDescription]> {
        [
            "Server": server, "Accounts": accounts, "Users": users, "Guilds": guilds, "Members": members,
            "Channels": channels,
            "Threads": threads, "Voice": voice, "Messages": messages, "Search": search, "Webhooks": webhooks,
            "Applications": applications,
            "Interactions": interactions, "Moderation": moderation, "Administration": administration,
        ]
    }
}
