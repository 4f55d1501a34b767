import FluxCommands
import FluxCore

/// The event logs of channels (protocol 10.5).
struct ChannelEventRoutes {
    /// Bytes of pages in one response. Channels beyond it answer without events, and with `has_more`.
    private static let responseBytes = 8 << 20

    let services: Services

    @RouteBuilder var routes: [Route] {
        Route(
            .get, "/channels/{channel}/events", "List a channel's events", access: .user,
            query: ["after_seq": .integer, "epoch?": .integer, "limit?": .range(1, 500)], response: .eventPage,
            needs: .readMessageHistory, notes: "It returns the channel's log after `after_seq`, the oldest event first."
        ) { try await one($0) }
        Route(
            .post, "/channels/events", "List events of several channels", access: .user,
            body: [
                "channels": .list(
                    ["id": .id, "after_seq": .integer, "epoch?": .integer, "or_newest?": .range(1, 100)], 1, 100)
            ],
            response: ["channels": .list(.all(["id": .id], .either(.eventPage, ["error": .error])))],
            needs: .readMessageHistory, notes: "A channel that is listed twice is answered once."
        ) { try await many($0) }
    }

    private func one(_ request: APIRequest) async throws -> APIResponse {
        guard let after = try request.query.integer("after_seq", in: 0...Int.max) else {
            throw APIError.form(["after_seq"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
        }
        let limit = try request.query.integer("limit", in: 1...500) ?? 100
        let epoch = try request.query.integer("epoch", in: 0...Int.max)
        return try await services.perform(
            .events(after: SequenceNumber(after), limit: limit, epoch: epoch.map { Epoch($0) }),
            on: request.id("channel"),
            request)
    }

    /// One channel of a request for many.
    private struct Wish: Sendable {
        let channel: ChannelID
        let after: SequenceNumber
        let epoch: Epoch?
        /// Asks for the newest page if the client is far behind.
        let options: JSON
    }

    /// The logs of up to 100 channels, those that answer. One that the caller may no longer read has `error` in place of
    /// events, so that the client can tell it from one without news.
    private func many(_ request: APIRequest) async throws -> APIResponse {
        let wishes = try Self.wishes(in: await request.json())
        // Only the body says whose turn to wait for.
        return try await services.admission.run(.history, channel: wishes.first?.channel, caller: request.caller.userID)
        {
            try await read(wishes, request)
        }
    }

    private func read(_ wishes: [Wish], _ request: APIRequest) async throws -> APIResponse {
        let budget = ByteBudget(Self.responseBytes)
        let answers = try await boundedMap(wishes, concurrency: 16) { wish -> (ChannelID, Result<[UInt8], APIError>) in
            do {
                let operation = ChannelOperation.events(
                    after: wish.after, limit: budget.isSpent ? 1 : 500, epoch: wish.epoch)
                let page = try await services.channelReply(
                    operation, on: wish.channel, request, body: budget.isSpent ? .null : wish.options)
                return (wish.channel, .success(budget.take(page.body.count) ? page.body : try Self.withoutEvents(page)))
            } catch let error as APIError where error.status == 403 || error.status == 404 {
                return (wish.channel, .failure(error))
            }
        }
        return APIResponse.object { writer in
            writer.objects("channels", of: answers) { entry, writer in
                let (channel, answer) = entry
                writer.field("id", channel)
                switch answer {
                case .success(let body):
                    // The members of the reply's object, without its braces.
                    writer.rawMembers(Array(body.dropFirst().dropLast()))
                case .failure(let error):
                    writer.field("error", raw: error.encoded())
                }
            }
        }
    }

    private static func withoutEvents(_ reply: CommandReply) throws -> [UInt8] {
        let page = try EventPageReply(reply)
        guard !page.isEmpty || page.json["messages"] != .none else { return reply.body }
        return page.json.keeping(["last_seq", "epoch", "truncated", "rolled_back_to"])
            .overlaid(with: ["events": [], "has_more": true]).encoded()
    }

    /// Of several for one channel, the first counts.
    private static func wishes(in body: JSON) throws(APIError) -> [Wish] {
        guard let list = body["channels"]?.arrayValue, (1...100).contains(list.count) else {
            throw .form(["channels"], code: "BASE_TYPE_BAD_LENGTH", message: "Must be between 1 and 100 in length.")
        }
        var wishes: [Wish] = []
        var seen: Set<ChannelID> = []
        for (index, entry) in list.enumerated() {
            let path = ["channels", String(index)]
            guard let channel = entry["id"]?.snowflakeValue else {
                throw .form(path + ["id"], code: "NUMBER_TYPE_COERCE", message: "Value is not a snowflake.")
            }
            guard let after = entry["after_seq"]?.coercedInt, after >= 0 else {
                throw .form(path + ["after_seq"], code: "NUMBER_TYPE_MIN", message: "Must be at least 0.")
            }
            if let count = entry["or_newest"], !(1...100).contains(count.coercedInt ?? 0) {
                throw .form(path + ["or_newest"], code: "NUMBER_TYPE_MAX", message: "Must be between 1 and 100.")
            }
            guard seen.insert(channel).inserted else { continue }
            wishes.append(
                Wish(
                    channel: channel, after: SequenceNumber(after), epoch: entry["epoch"]?.coercedInt.map { Epoch($0) },
                    options: JSON(members: ["or_newest": entry["or_newest"]?.coercedInt.map { JSON($0) }])))
        }
        return wishes
    }
}
