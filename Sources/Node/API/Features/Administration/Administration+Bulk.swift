import FluxCore
import FluxStore

/// Locks or deletes a wave of accounts. The action takes the ids of a preview, so it hits nobody whom the administrator was not shown.
extension Administration {
    private enum BulkAction: String, CaseIterable { case lock, unlock, delete }

    /// The most accounts of a preview and of an action.
    private static let bulkLimit = (preview: 10_000, action: 50)

    @RouteBuilder var bulkRoutes: [Route] {
        admin(
            .get, "/admin/bulk/users", "Find accounts by their registration",
            query: ["since?": .time, "until?": .time, "address?": .text, "invite?": .text],
            response: [
                "users": .list([
                    "id": .id, "username": .text, "created_at": .time, "address": .nullable(.text),
                    "invite": .nullable(.text), "locked": .bool, "lock_reason": .nullable(.text),
                ]), "has_more": .bool,
            ], notes: "It needs at least one of `since`, `address` and `invite`, and returns the newest 10,000."
        ) { request in
            let found = try await AccountOrigins(system.database).people(
                originFilter(request), limit: Self.bulkLimit.preview + 1)
            return [
                "users": .array(Array(found.prefix(Self.bulkLimit.preview))),
                "has_more": .bool(found.count > Self.bulkLimit.preview),
            ]
        }
        admin(
            .post, "/admin/bulk/users", "Lock, unlock or delete many accounts",
            body: [
                "action": .choice("lock", "unlock", "delete"), "user_ids": .list(.id, 1, 50),
                "reason?": .string(0, 512),
            ],
            response: [
                "done": .integer,
                "skipped": .list(["id": .id, "reason": .choice("administrator", "owns_guild", "unknown")]),
            ]
        ) { try await performInBulk($0) }
    }

    private func originFilter(_ request: APIRequest) throws -> AccountOrigins.Filter {
        let query = try request.conditions("since", "until", "address", "invite")
        var filter = AccountOrigins.Filter()
        (filter.since, filter.until) = (try query.timestamp("since"), try query.timestamp("until"))
        filter.network = try query["address"].map(Self.network)
        // A link ends with its code.
        filter.invite = query["invite"].map { String($0.split(separator: "/").last ?? "") }
        guard filter.since != nil || filter.network != nil || filter.invite != nil else {
            throw APIError.notAdministrable("Give a start time, an address or an invite.")
        }
        if let since = filter.since, let until = filter.until, until <= since {
            throw APIError.notAdministrable("The end must be after the start.")
        }
        return filter
    }

    private func performInBulk(_ request: APIRequest) async throws -> JSON {
        var reader = BodyReader(try await request.json())
        let action: BulkAction = reader.require("action", reader.word("action")) ?? .lock
        let ids = reader.require("user_ids", reader.snowflakes("user_ids", count: 1...Self.bulkLimit.action)) ?? []
        let reason = reader.string("reason", length: 0...512).value ?? ""
        try reader.finish()
        system.logger.notice("administering accounts", metadata: ["action": "\(action)", "users": "\(ids)"])
        let refusals = try await boundedMap(ids, concurrency: 4) { try await perform(action, on: $0, reason: reason) }
        var skipped: [JSON] = []
        for case (let id, let refusal?) in zip(ids, refusals) {
            skipped.append(["id": JSON(id), "reason": .string(refusal)])
        }
        return ["done": JSON(ids.count - skipped.count), "skipped": .array(skipped)]
    }

    /// Returns why the account was skipped. A deletion locks first, so that a guild's owner is at least locked.
    private func perform(_ action: BulkAction, on id: UserID, reason: String) async throws -> String? {
        guard let user = try await services.directory.user(id), !user.isBot, !user.isPlaceholder else {
            return "unknown"
        }
        guard !user.isDeleted else { return action == .delete ? nil : "unknown" }
        guard try await users.setLockedUnlessAdministrator(action != .unlock, id, reason: reason) else {
            return "administrator"
        }
        if action != .unlock { try await system.logins.revoke(.lock, of: id) }
        await SponsorReviews(services: services, database: system.database).reviewNow(id)
        guard action == .delete else { return nil }
        do {
            try await AccountDeletion(system: system, services: services).delete(id)
            return nil
        } catch let error as APIError where error == AccountDeletion.ownsGuilds {
            return "owns_guild"
        }
    }
}

extension AccountSystem {
    /// Notes where a registration came from. The account exists by now, so a failure is only logged.
    func recordOrigin(of user: User, invite: String?, _ request: APIRequest) async {
        // The code of a proof is a secret.
        let code = invite.flatMap { $0.isEmpty || $0.hasPrefix(ProofLinks.prefix) ? nil : $0 }
        do {
            try await AccountOrigins(database).record(
                user.id, address: request.context.clientAddress.description, invite: code)
        } catch {
            logger.warning("the origin of a new account was not stored", metadata: ["error": "\(error)"])
        }
    }
}
