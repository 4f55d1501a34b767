import FluxCommands
import FluxCore
import FluxStore

extension Administration {
    static let byteCounts = 0...(1 << 50)
    /// The most files that one request removes, so that it answers within seconds.
    private static let removalLimit = 100

    @RouteBuilder var fileRoutes: [Route] {
        let uploads = Uploads(system.database)
        admin(
            .get, "/admin/files", "List files", query: .fileFilter,
            response: [
                "count": .integer, "bytes": .integer,
                "files": .list([
                    "id": .id, "filename": .nullable(.text), "bytes": .integer, "user_id": .id,
                    "username": .nullable(.text), "channel_id": .id, "message_id": .id, "quarantined": .bool,
                    "created_at": .time,
                ]),
            ], notes: "It counts the files that meet the conditions, and lists the largest."
        ) { request in
            let filter = try await filter(request)
            let files = try await uploads.list(filter, limit: ListPage(request.query).limit)
            let total = try await uploads.total(filter)
            return ["count": JSON(total.count), "bytes": JSON(total.bytes), "files": .array(files)]
        }
        admin(
            .delete, "/admin/files", "Delete files", query: .fileFilter.adding(.cursor),
            response: ["removed": .integer, "remaining": .nullable(.integer), "cursor": .nullable(.text)],
            notes: """
                It needs at least one condition, and removes up to 100 files. Repeat it with the response's `cursor`
                until that is null. Only the first response and the last have `remaining`.
                """
        ) { request in
            let filter = try await filter(request)
            guard filter != Uploads.Filter() else { throw APIError.notAdministrable("Give at least one condition.") }
            let start = try request.query.cursor(of: 3).map { ids -> Uploads.Place in (ids[0], ids[1], ids[2]) }
            let limit = min(try request.query.integer("limit", in: 1...200) ?? .max, Self.removalLimit)
            let page = try await uploads.page(filter, after: start, limit: limit)
            let removed = try await remove(page)
            let last = page.count == limit ? page.last?.place : nil
            // Counting in every step would make a walk quadratic.
            let remaining = start == nil || last == nil ? try await uploads.total(filter).count : nil
            return [
                "removed": JSON(removed), "remaining": remaining.map { JSON($0) } ?? .null,
                "cursor": last.map { .string("\($0.channel)-\($0.message)-\($0.file)") } ?? .null,
            ]
        }
        admin(
            .get, "/admin/files/usage", "List the use of storage", query: ["limit?": .range(1, 200)],
            response: [
                "quota_bytes": .nullable(.integer),
                "users": .list([
                    "user_id": .id, "username": .nullable(.text), "count": .integer, "bytes": .integer,
                    "quota_bytes": .nullable(.integer),
                ]),
            ]
        ) { request in
            let quota = try await uploads.defaultQuota().map { JSON($0) }
            return [
                "quota_bytes": quota ?? .null,
                "users": .array(try await uploads.usage(limit: ListPage(request.query).limit)),
            ]
        }
        admin(
            .put, "/admin/files/quota", "Set the default quota", body: ["quota_bytes": .nullable(.byteCount)],
            response: ["quota_bytes": .nullable(.integer)]
        ) { request in
            var reader = BodyReader(try await request.json())
            let quota = reader.integer("quota_bytes", in: Self.byteCounts)
            if !quota.isPresent { _ = reader.require("quota_bytes", quota) }
            try reader.finish()
            try await uploads.setQuota(quota.value, of: nil)
            return ["quota_bytes": quota.value.map { JSON($0) } ?? .null]
        }
        admin(
            .delete, "/admin/channels/{channel}/messages/{message}", "Delete any message", response: .deleted,
            notes: "This is final."
        ) {
            ["deleted": .bool(try await expunge($0.id("message"), file: nil, in: $0.id("channel")))]
        }
    }

    @RouteBuilder var quarantineRoutes: [Route] {
        let quarantine = adminState.quarantine
        admin(
            .get, "/admin/quarantine", "List quarantined files", query: ["before?": .id, "limit?": .range(1, 200)],
            response: [
                "files": .list([
                    "id": .id, "filename": .nullable(.text), "username": .nullable(.text), "reason": .text,
                    "created_at": .time,
                ])
            ]
        ) { request in
            let page = try ListPage(request.query)
            return ["files": .array(try await quarantine.list(before: page.before, limit: page.limit))]
        }
        admin(
            .put, "/admin/quarantine/{file}", "Quarantine a file", segments: ["file": .id],
            body: ["reason?": .string(0, 512)], response: ["quarantined": .bool], errors: [910_007]
        ) { request in
            var reader = BodyReader(try await request.json())
            let reason = reader.string("reason", length: 0...512).value ?? ""
            try reader.finish()
            guard try await quarantine.all().count < Quarantine.limit else {
                throw APIError.notAdministrable("\(Quarantine.limit) files are in quarantine. Remove or release some.")
            }
            guard try await quarantine.add(request.id("file"), reason: reason) else { throw APIError.unknownFile }
            try await adminState.refresh()
            return ["quarantined": true]
        }
        admin(
            .delete, "/admin/quarantine/{file}", "Release a file", segments: ["file": .id],
            response: ["quarantined": .bool], errors: [910_007]
        ) { request in
            guard try await quarantine.release(request.id("file")) else { throw APIError.unknownFile }
            try await adminState.refresh()
            return ["quarantined": false]
        }
    }

    private func filter(_ request: APIRequest) async throws -> Uploads.Filter {
        let query = try request.conditions(
            "file_id", "user", "guild_id", "older_than_seconds", "larger_than_bytes", "limit", isStepwise: true)
        var filter = Uploads.Filter()
        filter.file = try query.snowflake("file_id")
        filter.guild = try query.snowflake("guild_id")
        filter.largerThan = try query.integer("larger_than_bytes", in: Self.byteCounts)
        filter.before = try ageLimit(in: query)
        filter.user = try await author(in: query)
        return filter
    }

    /// Takes files off their messages and returns how many. The files of one message go one after the other.
    private func remove(_ files: [(place: Uploads.Place, author: UserID)]) async throws -> Int {
        let byMessage = Dictionary(grouping: files) { $0.place.message }.sorted { $0.key < $1.key }.map(\.value)
        let schedule = ScheduledMessages(system.database)
        return try await boundedMap(byMessage, concurrency: 25) { files in
            var removed = 0
            for ((channel, message, id), author) in files {
                if let scheduled = try await schedule.find(message, of: author) {
                    if try await schedule.remove(file: id, from: scheduled) { removed += 1 }
                } else if try await expunge(message, file: id, in: channel) {
                    removed += 1
                }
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
