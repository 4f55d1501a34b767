import FluxCommands
import FluxCore

/// Messages (protocol 5.5).
struct MessageFeature {
    let services: Services

    func register(in routes: RouteTable) {
        let services = services
        let path = "/channels/{channel}/messages"
        routes.add(.get, path, access: .user) { request in
            let limit = try request.query.integer("limit", in: 1...100) ?? 50
            return try await services.list(
                .history(page(of: request), limit: limit), on: request.id("channel"), request)
        }
        routes.add(.get, path + "/{message}", access: .user) { request in
            try await services.perform(.message(request.id("message")), on: request.id("channel"), request)
        }
        routes.add(.post, path, access: .user, limit: .messageCreate) { request in
            try await write(request) { .send(attachments: $0) }
        }
        routes.add(.patch, path + "/{message}", access: .user, limit: .messageChange) { request in
            let message = try request.id("message")
            return try await write(request) { .edit(message, attachments: $0) }
        }
        routes.add(.delete, path + "/{message}", access: .user, limit: .messageChange) { request in
            try await services.perform(.delete(request.id("message")), on: request.id("channel"), request)
        }
        routes.add(.post, path + "/bulk-delete", access: .user, limit: .bulkDelete) { request in
            try await services.perform(.bulkDelete, on: request.id("channel"), request, body: request.json())
        }
    }

    private func page(of request: APIRequest) throws(APIError) -> ChannelOperation.Page {
        let before = try request.query.snowflake("before")
        let after = try request.query.snowflake("after")
        let around = try request.query.snowflake("around")
        switch (before, after, around) {
        case (nil, nil, nil): return .newest
        case (let before?, nil, nil): return .before(before)
        case (nil, let after?, nil): return .after(after)
        case (nil, nil, let around?): return .around(around)
        default:
            throw .form(["before"], code: "BASE_TYPE_CHOICES", message: "Give at most one of before, after and around.")
        }
    }

    /// Creates or edits a message. Who cannot even see the channel is refused before a file is read.
    private func write(
        _ request: APIRequest, _ operation: @Sendable ([Attachment]) -> ChannelOperation
    ) async throws -> APIResponse {
        let channel = try request.id("channel")
        if request.contentType == "multipart/form-data" {
            _ = try await services.channelReply(.get, on: channel, request)
        }
        return try await services.withMessageBody(of: request, in: channel) { body, files in
            try await services.perform(operation(files), on: channel, request, body: body)
        }
    }
}
