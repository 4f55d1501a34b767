import FluxCore
import FluxRealtime
import FluxStore

extension Administration {
    static let byteCounts = 0...(1 << 50)
    /// The most files that one request removes, so that it answers within seconds.
    private static let removalLimit = 100

    func addFiles(_ add: Add) {
        let uploads = Uploads(system.database)
        add(.get, "/files") { call in
            let filter = try await filter(call)
            let files = try await uploads.list(filter, limit: ListPage(call.query).limit)
            let total = try await uploads.total(filter)
            return ["count": JSON(total.count), "bytes": JSON(total.bytes), "files": .array(files)]
        }
        add(.delete, "/files") { call in
            let filter = try await filter(call)
            guard filter != Uploads.Filter() else { throw APIError.notAdministrable("Give at least one condition.") }
            let removed = try await remove(uploads.list(filter, limit: Self.removalLimit))
            return ["removed": JSON(removed), "remaining": JSON(try await uploads.total(filter).count)]
        }
        add(.get, "/files/usage") { call in
            let quota = try await uploads.defaultQuota().map { JSON($0) }
            return [
                "quota_bytes": quota ?? .null,
                "users": .array(try await uploads.usage(limit: ListPage(call.query).limit)),
            ]
        }
        add(.put, "/files/quota") { call in
            var reader = BodyReader(try await call.json())
            let quota = reader.integer("quota_bytes", in: Self.byteCounts)
            if !quota.isPresent { _ = reader.require("quota_bytes", quota) }
            try reader.finish()
            try await uploads.setQuota(quota.value, of: nil)
            return ["quota_bytes": quota.value.map { JSON($0) } ?? .null]
        }
        add(.delete, "/channels/{channel}/messages/{message}") { call in
            ["deleted": .bool(try await expunge(call.id("message"), file: nil, in: call.id("channel")))]
        }
    }

    private func filter(_ call: Call) async throws -> Uploads.Filter {
        let query = call.query
        // A mistyped or empty condition would widen a removal.
        let known = ["file_id", "user", "guild_id", "older_than_seconds", "larger_than_bytes", "limit"]
        if let wrong = query.pairs.first(where: { !known.contains($0.name) || $0.value.isEmpty }) {
            throw APIError.form([wrong.name], code: "BASE_TYPE_INVALID", message: "This condition is unknown or empty.")
        }
        guard query.pairs.count == call.request.uri.query?.split(separator: "&").count ?? 0 else {
            throw APIError.notAdministrable("A condition is not percent-encoded properly.")
        }
        var filter = Uploads.Filter()
        filter.file = try query.snowflake("file_id")
        filter.guild = try query.snowflake("guild_id")
        filter.largerThan = try query.integer("larger_than_bytes", in: Self.byteCounts)
        filter.before = try query.integer("older_than_seconds", in: Self.durations).map {
            .lowest(atMilliseconds: system.now().adding(seconds: -Int64($0)).milliseconds)
        }
        if let name = query["user"] {
            // Webhooks and deleted people have files too, so an id needs no account.
            if let id = Snowflake(name), name.count > 15 {
                filter.user = id
            } else {
                filter.user = try await account(name).id
            }
        }
        return filter
    }

    /// Takes files off their messages and returns how many. The files of one message go one after the other.
    private func remove(_ files: [JSON]) async throws -> Int {
        let byMessage = Dictionary(grouping: files) { $0["message_id"]?.snowflakeValue }
        return try await boundedMap(Array(byMessage.values), width: 8) { files in
            var removed = 0
            for file in files {
                guard let id = file["id"]?.snowflakeValue, let message = file["message_id"]?.snowflakeValue,
                    let channel = file["channel_id"]?.snowflakeValue
                else { continue }
                if try await expunge(message, file: id, in: channel) { removed += 1 }
            }
            return removed
        }.reduce(0, +)
    }

    /// False if it is gone already.
    private func expunge(_ message: MessageID, file: AttachmentID?, in channel: ChannelID) async throws -> Bool {
        do {
            _ = try await services.owners.perform(
                ChannelCommand(caller: .nobody, operation: .expunge(message, file: file)), on: channel)
            return true
        } catch let error as APIError where error.status == 404 {
            return false
        }
    }
}
