import FluxCommands
import FluxCore
import HTTPTypes

/// What a request asks of a channel or a user, if one command answers it.
enum OwnerCall: Sendable {
    /// A page of messages, which is streamed if it is too large for one reply.
    case history(ChannelOperation.Page, limit: Int, in: ChannelID)
    /// The body is a new message, perhaps with files.
    case send(in: ChannelID)
    /// The body is ignored.
    case channel(ChannelOperation, on: ChannelID)
    /// The body is JSON.
    case user(UserOperation)
}

/// The path and the query of a request.
protocol RouteParameters {
    var query: QueryParameters { get }
    /// A captured segment that must be an id. 400/50035 if it is none.
    func id(_ name: String) throws(APIError) -> Snowflake
}

extension APIRequest: RouteParameters {}

extension Route {
    /// Reads a request. It must have no effect, because it runs again if the request needs a task.
    typealias LoopHandler = @Sendable (any RouteParameters) throws -> OwnerCall

    /// A route that `LoopRoutes` answers without a task. Its captured segments are ids, one of them `{channel}`, and its
    /// responses hold no secrets.
    init(
        _ method: HTTPRequest.Method, _ path: String, _ summary: String, access: Access, limit: RateLimitBucket? = nil,
        query: Schema? = nil, body: Schema? = nil, takesFiles: Bool = false, response: Schema? = nil,
        needs: Permissions? = nil, errors: [Int]? = nil, notes: String? = nil, calling services: Services,
        handler: @escaping LoopHandler
    ) {
        self.init(
            method, path, summary, access: access, limit: limit, query: query, body: body, takesFiles: takesFiles,
            response: response, needs: needs, errors: errors, notes: notes
        ) { try await services.answer(handler($0), $0) }
        loopHandler = handler
    }
}

extension Services {
    /// Makes the call for a request that has a task.
    fileprivate func answer(_ call: OwnerCall, _ request: APIRequest) async throws -> APIResponse {
        switch call {
        case .history(let page, let limit, let channel):
            try await list(.history(page, limit: limit), on: channel, request)
        case .send(let channel): try await writeMessage(in: channel, request) { .send(attachments: $0) }
        case .channel(let operation, let channel): try await perform(operation, on: channel, request)
        case .user(let operation): try await perform(operation, request, body: request.json())
        }
    }
}
