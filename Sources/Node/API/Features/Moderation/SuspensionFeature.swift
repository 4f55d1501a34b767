import FluxCommands
import FluxCore
import FluxStore

/// Shows what a loss of rights suspends, tells the guild's owner, and lets them adopt it (docs/api/suspensions.md).
package struct SuspensionFeature: Feature {
    package let tag = "Moderation"
    private let services: Services
    private let database: Database
    private let origin: String

    package init(services: Services, database: Database, publicOrigin: String) {
        (self.services, self.database, origin) = (services, database, publicOrigin)
    }

    package var jobs: [Job] {
        [
            Job("sponsors.review", due: .sponsorReviews, in: database) {
                try await SponsorReviews(services: services, database: database).review($0.keys[1], in: $0.keys[0])
            }.needing(.seven, at: services.version),
            Job("suspensions.notify", due: .suspensionNotices, in: database) { try await notify($0.keys[0]) },
        ]
    }

    package var routes: [Route] {
        let segments: [String: Schema] = ["type": .sponsoredType, "item": .text]
        Route(
            .get, "/guilds/{guild}/sponsored", "List what a kick or a ban would suspend", access: .user,
            query: ["user_ids": .text],
            response: .list([
                "type": .sponsoredType, "name": .nullable(.text), "channel_id": .nullable(.id), "user_id": .id,
            ]),
            notes: """
                It needs KICK_MEMBERS, BAN_MEMBERS or MODERATE_MEMBERS. Commas separate up to 200 ids. It shows no code,
                and no name of what is in a channel that the caller cannot view.
                """
        ) { try await services.perform(.suspension(.preview), on: $0.id("guild"), $0, body: $0.query.userIDs) }
        .needing(.seven)
        Route(
            .get, "/users/@me/sponsored", "Count what the own account sponsors", access: .person,
            response: .sponsoredCounts, notes: "It returns up to 1,000 entries."
        ) { .json(.array(try await Sponsorships(database).counts(of: [$0.caller.userID]))) }
        Route(
            .get, "/guilds/{guild}/suspensions", "List suspended items and exposed secrets", access: .person,
            response: .suspensions, notes: "Only the owner may. The `id` of an invite or a template is its code."
        ) { try await services.perform(.suspension(.list), on: $0.id("guild"), $0) }
        .needing(.seven)
        Route(
            .post, "/guilds/{guild}/suspensions/{type}/{item}/adopt", "Adopt a suspended item", access: .person,
            limit: .guildChange, segments: segments, body: ["new_token?": .bool],
            response: ["code": .nullable(.text), "url": .nullable(.link)], errors: [40007, 910_192],
            notes: """
                Only the owner may, and becomes the item's creator. They must be able to read a follower's source.
                `new_token` ends the former token or code.
                """
        ) { try await adopt($0) }
        .needing(.seven)
        Route(
            .delete, "/guilds/{guild}/suspensions/{type}/{item}", "Delete a suspended item", access: .person,
            limit: .guildChange, segments: segments, errors: [910_192],
            notes: "Only the owner may. A bot loses its role and its webhooks."
        ) { try await services.perform(.suspension(.delete), on: $0.id("guild"), $0, body: item($0)) }
        .needing(.seven)
        Route(
            .delete, "/guilds/{guild}/suspensions/secrets", "Keep the exposed secrets", access: .person,
            limit: .guildChange, notes: "Only the owner may. It empties the list without renewing them."
        ) { try await services.perform(.suspension(.keepSecrets), on: $0.id("guild"), $0) }
        .needing(.seven)
    }

    private func item(_ request: APIRequest) throws -> JSON {
        ["type": .string(try request.text("type")), "id": .string(try request.text("item"))]
    }

    private func adopt(_ request: APIRequest) async throws -> APIResponse {
        let (guild, kind) = (try request.id("guild"), Sponsored.Kind(rawValue: try request.text("type")))
        let given = try await request.json()
        guard try await services.access(of: request.caller.userID, in: guild).isOwner else {
            throw APIError.missingPermissions
        }
        var reader = BodyReader(given.isNull ? [:] : given)
        let renews = reader.bool("new_token").value ?? false
        try reader.finish()
        let webhookID = kind == .webhook ? Snowflake(try request.text("item")) : nil
        if let webhookID { try await requireSource(ofFollower: webhookID, in: guild, request) }
        let token: String? =
            switch kind {
            case _ where !renews: nil
            case .invite?: InviteRoutes.newCode()
            case .template?: TemplateFeature.newCode()
            case .webhook?, .bot?, nil: WebhookFeature.drawToken()
            }
        let body = try item(request).overlaid(with: ["token": token.map(JSON.string) ?? .null])
        _ = try await services.guildReply(.suspension(.adopt), on: guild, request, body: body)
        guard let token else { return .json(["code": .null, "url": .null] as JSON) }
        guard let webhookID else { return .secret(["code": .string(token), "url": .null]) }
        return .secret(["code": .null, "url": .string(Webhook.url(of: webhookID, token: token, origin: origin))])
    }

    /// A follower reads by its creator's right, so it would stop in silence under an owner who lacks that.
    private func requireSource(ofFollower id: WebhookID, in guild: GuildID, _ request: APIRequest) async throws {
        let webhooks = Webhooks(database)
        guard let webhook = try await webhooks.find(id), webhook.guildID == guild,
            let sourceID = webhook.sourceChannelID
        else { return }
        guard let source = try await webhooks.followedChannels([sourceID])[sourceID],
            try await services.canFollow(source.id, in: source.guildID, as: request.caller.userID)
        else {
            throw APIError(
                status: 403, code: APIError.missingAccess.code,
                message: "You cannot read the channel that this webhook follows.")
        }
    }

    /// Says nothing if all has resumed meanwhile.
    private func notify(_ guildID: GuildID) async throws {
        let store = Sponsorships(database)
        guard let notice = try await store.notice(for: guildID) else { return }
        if let ownerID = notice.ownerID {
            let command = GuildCommand(caller: Caller(userID: ownerID, isBot: false), operation: .suspension(.list))
            let list = try JSON.parse(await services.owners.perform(command, on: guildID).body)
            let link = "\(origin)/channels/\(guildID)/settings/suspended"
            if let text = AlertText(suspensions: list, in: notice.guildName, link: link) {
                // AutoMod may time the same person out again and again.
                try await SystemMessages(services: services, database: database).send(
                    text, id: notice.id, to: ownerID, skipsRepeat: list.hasOnlyTimeouts)
            }
        }
        try await store.end(notice, for: guildID)
    }
}

/// Makes guilds take in that an account was locked, unlocked or deleted. Triggers queue that, and a job does what a request has left.
struct SponsorReviews: Sendable {
    let services: Services
    let database: Database

    /// Returns when the account's guilds have done it, or could not be reached.
    func reviewNow(_ userID: UserID) async {
        guard services.version.allows(.seven) else { return }
        await services.logger.attempt("suspend or resume what an account sponsors") {
            let guilds = try await Sponsorships(database).guilds(reviewing: userID)
            _ = try await boundedMap(guilds, concurrency: 8) { try await review(userID, in: $0) }
        }
    }

    fileprivate func review(_ userID: UserID, in guildID: GuildID) async throws {
        let command = GuildCommand(
            caller: .nobody, idempotencyKey: .random(in: 1 ... .max), operation: .suspension(.reviewAccount),
            body: ["user_id": JSON(userID)])
        do { _ = try await services.owners.perform(command, on: guildID) } catch let error as APIError
            where error == .unknownGuild
        { try await Sponsorships(database).dropReview(of: userID, in: guildID) }
    }
}

extension AlertText {
    /// Nil if the owner's list is empty.
    fileprivate init?(suspensions list: JSON, in guildName: String, link: String) {
        let (items, secrets) = (list.elements("items"), list.elements("secrets"))
        guard !items.isEmpty || !secrets.isEmpty else { return nil }
        func counted(_ count: Int, _ noun: String) -> String { "\(count) \(noun)\(count == 1 ? "" : "s")" }
        let people = items.compactMap { $0["user"] } + secrets.flatMap { $0.elements("users") }
        let names = Set(people.compactMap { $0["username"]?.stringValue }).sorted().map { "@\($0)" }
        var parts = Sponsored.Kind.allCases.compactMap { kind -> String? in
            let count = items.count { $0["type"]?.stringValue == kind.rawValue }
            return count == 0 ? nil : counted(count, "suspended \(kind.rawValue)")
        }
        if !secrets.isEmpty { parts.append(counted(secrets.count, "secret") + " that they could read") }
        let who = names.prefix(5).joined(separator: ", ") + (names.count > 5 ? " and \(names.count - 5) more" : "")
        let title =
            list.hasOnlyTimeouts ? "Something is suspended until a timeout ends" : "Something has been suspended"
        self.init(
            title: items.isEmpty ? "Somebody who has lost access could read secrets" : title,
            text: "\(who) in \(guildName): \(parts.joined(separator: ", "))",
            remedy: "Adopt what you still need, and renew the secrets:\n\(link)")
    }
}

extension JSON {
    /// Whether all of an owner's list will resume by itself.
    fileprivate var hasOnlyTimeouts: Bool {
        let items = elements("items")
        return !items.isEmpty && items.allSatisfy { $0["reason"] == "timeout" }
    }
}

extension QueryParameters {
    /// `user_ids`, which commas separate, as a body.
    var userIDs: JSON {
        ["user_ids": .array((self["user_ids"] ?? "").split(separator: ",").map { .string(String($0)) })]
    }
}

extension Schema {
    fileprivate static let sponsoredType: Schema = .choice("bot", "webhook", "invite", "template")

    static let sponsoredCounts: Schema = .list(
        named("SponsoredCount", ["guild_id": .id, "guild_name": .text, "type": .sponsoredType, "count": .integer]))

    fileprivate static let suspensions: Schema = [
        "items": .list(
            named(
                "SuspendedItem",
                [
                    "type": .sponsoredType, "id": .text, "name": .nullable(.text), "channel_id": .nullable(.id),
                    "has_token": .bool, "user?": .user,
                    "reason": .choice(
                        "banned", "removed", "locked", "deleted", "left", "permission", "timeout", "suspended"),
                ])),
        "secrets": .list(
            named(
                "ExposedSecret",
                [
                    "type": .choice("webhook", "plugin"), "id": .text, "name": .text, "channel_id": .nullable(.id),
                    "users": .list(.user),
                ])),
    ]
}
