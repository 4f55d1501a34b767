import FluxCommands
import FluxCore
import FluxStore

/// Lets a guild's owner undo audit entries (docs/api/undo.md). The guild decides everything, and a job hands it one item at a time.
public struct UndoFeature: Feature {
    public let tag = "Moderation"
    private let services: Services
    private let database: Database

    /// A preview shows so many accomplices, and so many items of each.
    private static let accompliceLimit = 25
    private static let accompliceItems = 100

    public init(services: Services, database: Database) {
        self.services = services
        self.database = database
    }

    public var jobs: [Job] {
        [
            Job("undos.run", due: .undos, in: database) { try await run($0) },
            Job("undos.purge", every: .seconds(3_600)) {
                let cutoff = database.purgeCutoff
                try await Undos(database).purge(
                    at: cutoff, picturesBefore: cutoff.adding(seconds: -services.restoreSeconds()))
            }.deferrable,
        ]
    }

    public var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/undos/preview", "Preview an undo", access: .person, limit: .search,
            query: [
                "entry_id?": .id, "user_id?": .id, "since?": .time, "until?": .id, "keep_messages?": .bool,
                "outcome?": .undoOutcome,
                "offset?": .range(0, UndoSelection.entryLimit), "limit?": .range(1, 1_000),
            ],
            response: [
                "until": .nullable(.id), "next_until": .nullable(.id), "total": .integer, "counts": .map(.integer),
                "items": .list(.undoItem), "accomplices": .list(.accomplice), "users": .list(.user),
            ], errors: [910_100],
            notes: "Only the owner may. `total` and `counts` are those of all items, whatever the page and `outcome`."
        ) { request in
            let body = try Self.body(of: request.query)
            let own = try await preview(body, request)
            let page = own.overlaid(with: ["accomplices": .array(try await accomplices(of: body, request))])
            return .json(try await addingUsers(to: page, actor: body["user_id"]?.snowflakeValue))
        }
        Route(
            .post, "/guilds/{guild}/undos", "Undo audit log entries", access: .person, limit: .guildChange,
            body: ["entry_id?": .id, "user_id?": .id, "since?": .time, "until?": .id, "keep_messages?": .bool],
            responses: [202: .undo], errors: [910_100, 910_101],
            notes: """
                Only the owner may. While an undo runs, the same request returns it again. `X-Audit-Log-Reason` becomes
                the reason of its entries.
                """
        ) { request in
            try await services.perform(.undo(.start), on: request.id("guild"), request, body: request.json())
        }
        Route(
            .get, "/guilds/{guild}/undos", "List undos", access: .person, response: .list(.undo),
            notes: "Only the owner may. It lists the last 100, the newest first. They are kept for 45 days."
        ) { request in
            .json(.array(try await Undos(database).list(of: ownGuild(of: request)).map(\.json)))
        }
        Route(
            .get, "/guilds/{guild}/undos/{undo}", "Get an undo", access: .person,
            query: [
                "outcome?": .undoOutcome, "offset?": .range(0, UndoSelection.entryLimit), "limit?": .range(1, 1_000),
            ], response: .all(.undo, ["items": .list(.undoItem), "users": .list(.user)]), errors: [910_102],
            notes: "Only the owner may. `items` is a page of those that are finished."
        ) { request in
            let guild = try await ownGuild(of: request)
            let page = try UndoPage(json: Self.body(of: request.query))
            guard let undo = try await Undos(database).find(request.id("undo"), of: guild) else {
                throw APIError.unknownUndo
            }
            let items = try await Undos(database).results(of: undo, page)
            let json = undo.json.overlaid(with: ["items": .array(items)])
            return .json(try await addingUsers(to: json, actor: json["user_id"]?.snowflakeValue))
        }
    }

    private func preview(_ body: JSON, _ request: APIRequest) async throws -> JSON {
        try JSON.parse(await services.guildReply(.undo(.preview), on: request.id("guild"), request, body: body).body)
    }

    /// The preview of each accomplice who has something left to undo, or whose entries no undo has covered. Only the first page has them.
    private func accomplices(of body: JSON, _ request: APIRequest) async throws -> [JSON] {
        guard try UndoPage(json: body).offset == 0 else { return [] }
        let found = try await AuditLog(database).accomplices(
            of: UndoSelection(json: body, needsUntil: false), in: request.id("guild"), ownerID: request.caller.userID,
            limit: Self.accompliceLimit)
        let undos = found.isEmpty ? [] : try await Undos(database).list(of: request.id("guild"))
        var previews: [JSON] = []
        for one in found {
            let selection: JSON = ["user_id": JSON(one.userID), "since": .string(one.since.timestamp.iso8601)]
            let shown = try await preview(selection.overlaid(with: ["limit": JSON(Self.accompliceItems)]), request)
            guard let newest = shown["until"]?.snowflakeValue else { continue }
            let isCovered = undos.contains { undo in
                guard case .person(let id, let since, let until?) = undo.selection else { return false }
                return id == one.userID && since <= one.since.timestamp && until >= newest
            }
            let outcomes: [UndoOutcome] =
                isCovered ? [.undone, .failed] : [.undone, .failed, .changedSince, .impossible]
            guard outcomes.contains(where: { shown["counts"]?[$0.rawValue]?.intValue != 0 }) else { continue }
            let given: JSON = [
                "given_by": one.givenBy.map { JSON($0) } ?? .null, "role_ids": JSON(ids: one.roleIDs.sorted()),
            ]
            previews.append(shown.overlaid(with: selection).overlaid(with: given))
        }
        return previews
    }

    private func ownGuild(of request: APIRequest) async throws -> GuildID {
        let guild = try request.id("guild")
        guard try await services.access(of: request.caller.userID, in: guild).isOwner else {
            throw APIError.missingPermissions
        }
        return guild
    }

    private static func body(of query: QueryParameters) throws -> JSON {
        var body = JSONObject()
        for key in ["entry_id", "user_id", "until", "outcome", "offset", "limit"] {
            if let text = query[key] { body[key] = .string(text) }
        }
        if let since = try query.timestamp("since") { body["since"] = .string(since.iso8601) }
        if let stay = try query.flag("keep_messages") { body["keep_messages"] = .bool(stay) }
        return .object(body)
    }

    private func addingUsers(to page: JSON, actor: UserID?) async throws -> JSON {
        let accomplices = page.elements("accomplices")
        var ids = Set([actor].compactMap(\.self))
        for key in ["user_id", "given_by"] { ids.formUnion(accomplices.compactMap { $0[key]?.snowflakeValue }) }
        for item in ([page] + accomplices).flatMap({ $0.elements("items") }) {
            let overwrites = item.elements("changes").flatMap { [$0["old_value"]?["id"], $0["new_value"]?["id"]] }
            let named = [item["target_id"]] + overwrites + item.elements("skipped").map { $0["id"] }
            ids.formUnion(named.compactMap { $0?.snowflakeValue })
        }
        let users = try await Users(database).batch(Array(ids)).values.sorted { $0.id < $1.id }
        return page.overlaid(with: ["users": .array(users.map { user in JSON.written { user.write(to: &$0) } })])
    }

    /// Each item is a command of its own, so the guild's other commands get their turns in between.
    private func run(_ due: DueTable.Item) async throws {
        let guild = due.keys[0]
        while !Task.isCancelled, let step = try await Undos(database).nextStep(of: guild), step.undo.id == due.keys[1] {
            // The guild makes it due again when the messages are back.
            if step.undo.finished == step.undo.total, step.restoresMessages { return }
            do { try await perform(step) } catch let error as APIError where error.status != 503 {
                // It stays due, and goes on if the guild is restored.
                guard error != .unknownGuild else { return }
                // Another try would fail too, and the undo would never end.
                try await perform(step, failingWith: error)
            }
        }
    }

    private func perform(_ step: Undos.Step, failingWith error: APIError? = nil) async throws {
        let threadID = step.entries.first { $0.action.isAboutThread }?.targetID
        let command = GuildCommand(
            caller: Caller(userID: step.undo.ownerID, isBot: false), reason: step.reason,
            idempotencyKey: .newIdempotencyKey(), operation: .undo(.step),
            body: [
                "id": JSON(step.undo.id), "position": JSON(step.undo.finished),
                "thread_id": threadID.map { JSON($0) } ?? .null, "error": error.map(UndoOutcome.json(of:)) ?? .null,
            ])
        _ = try await services.owners.perform(command, on: step.undo.guildID)
    }
}

extension Schema {
    fileprivate static let undoOutcome: Schema = .choice("undone", "unchanged", "changed_since", "impossible", "failed")
    fileprivate static let undo = named(
        "Undo",
        [
            "id": .id, "guild_id": .id, "owner_id": .id, "entry_id": .nullable(.id), "user_id": .nullable(.id),
            "since": .nullable(.time), "until": .nullable(.id), "status": .choice("running", "finished", "cancelled"),
            "total": .integer, "counts": .map(.integer),
        ])
    fileprivate static let accomplice = named(
        "Accomplice",
        [
            "user_id": .id, "given_by": .nullable(.id), "role_ids": .list(.id), "since": .time, "until": .nullable(.id),
            "next_until": .nullable(.id), "total": .integer, "counts": .map(.integer), "items": .list(.undoItem),
        ])
    fileprivate static let undoItem = named(
        "UndoItem",
        [
            "type": .text, "target_id": .nullable(.id), "name": .nullable(.text), "action": .text,
            "outcome": .undoOutcome, "count": .integer, "action_type?": .integer, "changes?": .list(["key": .text]),
            "skipped": .list(["key": .text, "reason": .text, "id?": .id]),
            "remarks": .list(["type": .text, "count?": .integer, "channel_ids?": .list(.id)]),
            "error?": .error,
        ])
}
