import FluxCommands
import FluxCore
import FluxOutgoing
import FluxStore
import HTTPTypes

/// A request about a message below `/webhooks/{webhook}/{token}`.
enum WebhookMessageAction: Sendable {
    case send
    /// These name their message in the segment `message`.
    case get, edit, delete
}

/// The messages of webhooks, in our form and in those of Slack and GitHub (protocol 5.9).
struct WebhookMessageRoutes: Sendable {
    private let services: Services
    private let webhooks: Webhooks
    private let channels: Channels
    private let avatars: WebhookAvatars
    /// Interactions share these paths. The segment `webhook` is then an application's id.
    private let followUps: InteractionResponses

    /// A large push lists every commit with its files.
    private static let gitHubLimits = JSONLimits(values: 500_000, keys: JSONLimits.request.keys, bytes: 5 << 20)
    /// Bytes of a delivery beyond which reading it counts as a message, whether or not it is shown.
    private static let largeDelivery = 256 << 10

    init(services: Services, database: Database, outgoing: OutgoingHTTP) {
        self.services = services
        followUps = InteractionResponses(database: database, services: services)
        webhooks = Webhooks(database)
        channels = Channels(database)
        avatars = WebhookAvatars(outgoing: outgoing, services: services, webhooks: webhooks)
    }

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/webhooks/{webhook}/{token}", "Send a webhook's message or a follow-up", access: .anyone,
            limit: .messageCreate, query: ["wait?": .bool, "thread_id?": .id, "with_components?": .bool],
            body: .all(
                .newMessage,
                [
                    "username?": .string(1, 80), "avatar_url?": .link, "thread_name?": .string(1, 100),
                    "applied_tags?": .appliedTags,
                ]), takesFiles: true,
            responses: [200: .message, 204: nil], errors: [50006, 50027, 220_001, 910_190],
            notes: """
                Without `wait`, the 204 still comes after the commit. A follow-up has an application's id and an
                interaction's token in the path, and always returns its message.
                """
        ) { try await respond(.send, $0) }
        Route(
            .get, "/webhooks/{webhook}/{token}/messages/{message}", "Get a webhook's message", access: .anyone,
            segments: ["message": .idOrOriginal], query: ["thread_id?": .id], response: .message,
            errors: [50027, 910_190]
        ) { try await respond(.get, $0) }
        Route(
            .patch, "/webhooks/{webhook}/{token}/messages/{message}", "Edit a webhook's message", access: .anyone,
            limit: .messageChange, segments: ["message": .idOrOriginal],
            query: ["thread_id?": .id, "with_components?": .bool], body: .messageEdit, takesFiles: true,
            response: .message, errors: [50027, 910_190]
        ) { try await respond(.edit, $0) }
        Route(
            .delete, "/webhooks/{webhook}/{token}/messages/{message}", "Delete a webhook's message", access: .anyone,
            limit: .messageChange, segments: ["message": .idOrOriginal], query: ["thread_id?": .id],
            errors: [50027, 910_190]
        ) { try await respond(.delete, $0) }
        Route(
            .post, "/webhooks/{webhook}/{token}/slack", "Send a Slack message", access: .anyone, limit: .messageCreate,
            query: ["thread_id?": .id],
            body: [
                "text?": .string(0, 40000), "username?": .text, "icon_url?": .text,
                "attachments?": .list(.slackAttachment, 0, 100), "blocks?": .list(.object, 0, 50),
            ], response: .text, mediaType: "text/plain", errors: [50027, 910_190], notes: "It returns `ok`."
        ) { try await slack($0) }
        Route(
            .post, "/webhooks/{webhook}/{token}/github", "Deliver a GitHub event", access: .anyone,
            limit: .gitHubDelivery, query: ["thread_id?": .id], headers: ["X-GitHub-Event": .text],
            body: ["action?": .text, "repository?": .object, "sender?": .object], errors: [50027, 910_190],
            notes: "It checks no signature, and also returns 204 for events that it does not show."
        ) { try await gitHub($0) }
    }

    /// A webhook whose token was checked, and the channel or thread that the request is about.
    private struct Target {
        var webhook: Webhook
        let channel: ChannelID
        let withComponents: Bool
        let hasBot: Bool
        let isForum: Bool

        func read(_ body: JSON) throws(APIError) -> WebhookMessage {
            try WebhookMessage(json: body, hasApplication: hasBot, withComponents: withComponents)
        }
    }

    private func target(of request: APIRequest) async throws -> Target {
        let webhook = try await webhooks.authenticate(request)
        let thread = try request.query.snowflake("thread_id")
        if let thread, try await !webhooks.isThread(thread, of: webhook.channelID) { throw APIError.unknownChannel }
        return Target(
            webhook: webhook, channel: thread ?? webhook.channelID,
            withComponents: try request.query.flag("with_components") == true || webhook.applicationID != nil,
            hasBot: try await hasBot(webhook),
            isForum: thread == nil ? try await channels.place(of: webhook.channelID)?.kind.isForum == true : false)
    }

    /// Whether a bot would hear of a click. An application may have been given a webhook alone.
    private func hasBot(_ webhook: Webhook) async throws -> Bool {
        guard let id = webhook.grantedTo else { return webhook.applicationID != nil }
        do { _ = try await services.access(of: id, in: webhook.guildID) } catch let error as APIError
            where error == .missingAccess
        { return false }
        return true
    }

    private func respond(_ action: WebhookMessageAction, _ request: APIRequest) async throws -> APIResponse {
        if let response = try await followUps.respond(action, request) { return response }
        let target = try await target(of: request)
        switch action {
        case .send:
            let waits = try request.query.flag("wait") ?? false
            func draw() async throws -> ChannelID { try await place(ofMessageTo: target) }
            let sent = try await services.withMessageBody(of: request, in: draw, author: target.webhook.id) {
                body, files, id in
                try await send(body, files: files, in: id, to: target)
            }
            return waits ? sent : .noContent
        case .get: return try await perform(.message(request.id("message")), target)
        case .edit:
            let id = try request.id("message")
            return try await services.withMessageBody(of: request, in: target.channel, author: target.webhook.id) {
                body, files in
                try await confirm(target)
                return try await perform(.edit(id, attachments: files), target, body: target.read(body).body)
            }
        case .delete: return try await perform(.delete(request.id("message")), target)
        }
    }

    /// Slack's clients take anything but the text `ok` for a failure.
    private func slack(_ request: APIRequest) async throws -> APIResponse {
        let target = try await target(of: request)
        let payload = try await Self.payload(of: request, limits: .request)
        _ = try await send(SlackPayload.message(payload, contentLimit: services.messageLength()), to: target)
        return APIResponse(
            status: 200, headers: [.contentType: "text/plain"], body: .init(byteBuffer: .init(string: "ok")))
    }

    /// GitHub never repeats a refused delivery, so events that show nothing must not use up the limit of messages. The channel counts those.
    private func gitHub(_ request: APIRequest) async throws -> APIResponse {
        let target = try await target(of: request)
        guard let event = HTTPField.Name("X-GitHub-Event").flatMap({ request.http.headers[$0] }) else {
            throw APIError.form(["X-GitHub-Event"], code: "BASE_TYPE_REQUIRED", message: "This header is required")
        }
        if request.http.headers[.contentLength].flatMap(Int.init) ?? .max > Self.largeDelivery,
            case .refused(let refusal) = await request.limits.admit(
                bucket: .messageCreate, credential: nil, address: request.context.clientAddress,
                major: target.webhook.id.rawValue, at: Double(Timestamp.now().milliseconds) / 1_000)
        {
            return refusal
        }
        let payload = try await Self.payload(of: request, limits: Self.gitHubLimits)
        if let body = try GitHubPayload.message(payload, event: event) { _ = try await send(body, to: target) }
        return .noContent
    }

    /// Both services send their JSON either as the body or in a form's field `payload`.
    private static func payload(of request: APIRequest, limits: JSONLimits) async throws -> JSON {
        let body = try await request.json(limits: limits)
        guard let text = body["payload"]?.stringValue else { return body }
        return try JSON.parse(input: text.utf8, limits: limits)
    }

    /// The channel of a new message. In a forum that is a new post.
    private func place(ofMessageTo target: Target) async throws -> ChannelID {
        target.isForum ? try await services.owners.mintPostID(in: target.channel) : target.channel
    }

    private func send(_ body: JSON, files: [Attachment] = [], in id: ChannelID? = nil, to target: Target) async throws
        -> APIResponse
    {
        let message = try target.read(body)
        let post: JSON? = target.isForum ? try message.post() : .none
        return try await avatars.withCopy(of: message.avatarURL, in: target.webhook.channelID) { avatar in
            var target = target
            if let name = message.username { target.webhook.face.name = name }
            if let avatar { target.webhook.face.avatar = avatar }
            try await confirm(target)
            guard let post else { return try await perform(.send(attachments: files), target, body: message.body) }
            let postID = if let id { id } else { try await place(ofMessageTo: target) }
            let created = try await reply(to: .createPost(postID, attachments: files), target, body: post)
            return .json(try JSON.parse(created.body)["message"] ?? .null)
        }
    }

    /// Refuses a webhook that was deleted or moved while the body or the avatar arrived.
    private func confirm(_ target: Target) async throws {
        guard let webhook = try await webhooks.find(target.webhook.id) else { throw APIError.unknownWebhook }
        guard webhook.channelID == target.webhook.channelID else { throw APIError.missingAccess }
    }

    private func perform(_ operation: SenderOperation, _ target: Target, body: JSON = .null) async throws -> APIResponse
    {
        APIResponse(try await reply(to: operation, target, body: body))
    }

    private func reply(to operation: SenderOperation, _ target: Target, body: JSON) async throws -> CommandReply {
        let sender = WebhookSender(face: target.webhook.face, applicationID: target.webhook.applicationID)
        return try await services.reply(
            to: operation, as: sender, author: target.webhook.id, in: target.channel, body: body)
    }
}
