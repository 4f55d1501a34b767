import FluxCore
import FluxStore
import Hummingbird
import NIOCore

/// A person's own data as one JSON document. It is written while it is downloaded, so the server keeps no copy.
struct AccountArchive {
    let system: AccountSystem
    let mediaBase: MediaBase

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/users/@me/archive", "Ask for an archive of own data", access: .person, body: .confirmation,
            response: ["url": .text], notes: "It works once in 10 minutes."
        ) { request in
            try await system.accounts.confirmPassword(of: request, in: request.json())
            let ticket = try await system.tickets.issue(.archive, to: request.caller.userID.description)
            return .secret(["url": .string("/api/v10/users/@me/archive/\(ticket)")])
        }
        Route(
            .get, "/users/@me/archive/{code}", "Download the archive", access: .person, segments: ["code": .text],
            response: [
                "version": .integer, "created_at": .time, "user": .ownUser, "settings": .object,
                "logins": .list(.object), "relationships": .list(.object), "guilds": .list(.object),
                "scheduled_messages": .list(.object), "messages": .list(.object), "passkeys": .list(.passkey),
                "origin": .accountOrigin, "guild_profiles": .list(.object), "threads": .list(.object),
                "personal_tokens?": .list(.personalToken),
                "remotes?": .list(["origin": .text, "authorized_at": .time]),
            ], errors: [50014], notes: "The person who asked for it can download it once."
        ) { request in
            let ticket = try request.text("code")
            let user = try await system.tickets.user(of: ticket, .archive, spending: false)
            guard try user.id == request.caller.userID else { throw APIError.badTicket }
            let head = try await head(of: user.id)
            if request.http.method == .get { try await system.tickets.user(of: ticket, .archive, spending: true) }
            return APIResponse(
                status: 200,
                headers: [
                    .contentType: "application/json", .cacheControl: "no-store",
                    .contentDisposition: "attachment; filename=\"flux-\(user.id).json\"",
                ], body: body(head, user))
        }
    }

    /// The document up to the opening of its list of messages.
    private func head(of userID: UserID) async throws -> [UInt8] {
        guard let loaded = try await UserLoading(system.database).load(userID) else { throw APIError.unknownUser }
        var writer = JSONWriter()
        writer.beginObject()
        writer.field("version", 1)
        writer.field("created_at", system.now())
        writer.key("user")
        loaded.user.writeOwn(to: &writer)
        writer.field("settings", raw: loaded.settings ?? Array("{}".utf8))
        writer.field("entries", Self.entries(of: loaded))
        try await writeTies(of: loaded, to: &writer)
        writer.field("origin", try await AccountOrigins(system.database).find(userID))
        writer.objects("logins", of: try await system.logins.current(of: userID)) { login, writer in
            writer.field("created_at", login.createdAt)
            writer.field("last_used_at", login.lastUsedAt)
            writer.field("client_info", login.clientInfo)
            writer.field("address", login.address)
        }
        writer.field("personal_tokens", JSON.array(try await Logins(system.database).personalTokens(of: userID)))
        writer.objects("remotes", of: try await Remotes(system.database).list(of: userID)) { remote, writer in
            writer.field("origin", remote.origin)
            writer.field("authorized_at", remote.createdAt)
        }
        writer.objects("identities", of: try await system.methods.summary(of: userID).identities) { identity, writer in
            writer.field("issuer", identity.issuer)
            writer.field("subject", identity.subject)
        }
        writer.field("passkeys", JSON.array(try await Passkeys(system.database).list(of: userID)))
        writer.objects("interested_events", of: try await ScheduledEvents(system.database).interests(of: userID)) {
            ids, writer in
            writer.field("guild_id", ids.guild)
            writer.field("id", ids.event)
        }
        writer.objects("authorized_apps", of: try await OAuthGrants(system.database).list(of: userID)) {
            grant, writer in
            writer.field("id", grant.application.id)
            writer.field("name", grant.application.name)
            writer.field("scopes", grant.scopes.names)
            writer.field("authorized_at", grant.createdAt)
        }
        writer.list("scheduled_messages", of: try await ScheduledMessages(system.database).list(of: userID)) {
            message, writer in
            message.write(to: &writer, mediaBase: mediaBase)
        }
        writer.key("messages")
        writer.beginArray()
        return writer.bytes
    }

    private static func entries(of loaded: LoadedUser) -> JSON {
        var tables = JSONObject()
        for table in PersonalTable.allCases {
            let members = (loaded.entries[table] ?? [:]).sorted { $0.key < $1.key }.map { id, bytes in
                let json = table.isJSON ? try? JSON.parse(bytes) : Optional<JSON>.none
                return JSONObject.Member(
                    key: id.description, value: json ?? .string(String(decoding: bytes, as: UTF8.self)))
            }
            tables[table.name] = .object(JSONObject(members))
        }
        return .object(tables)
    }

    private func writeTies(of loaded: LoadedUser, to writer: inout JSONWriter) async throws {
        let (database, userID) = (system.database, loaded.user.id)
        // Only the standing ones: the others would tell who has blocked the person.
        let relationships = loaded.relationships.filter { $0.kind != nil }
        let channels = loaded.directMessages.map(\.channel)
        let people = try await Users(database).batch(relationships.map(\.peerID) + channels.flatMap(\.recipients))
        writer.objects("relationships", of: relationships) { side, writer in
            writer.field("id", side.peerID)
            writer.field("username", people[side.peerID]?.username)
            writer.field("type", side.kind?.rawValue)
            writer.field("nickname", side.nickname)
            writer.field("since", side.since)
        }
        writer.list("private_channels", of: channels) { channel, writer in
            channel.write(to: &writer, recipients: channel.recipients.filter { $0 != userID }.compactMap { people[$0] })
        }
        let guilds = try await Memberships(database).allGuilds(of: userID)
        let answers = try await OnboardingResponses(database).all(of: userID)
        writer.objects("guilds", of: guilds) { guild, writer in
            writer.field("id", guild.id)
            writer.field("name", guild.name)
            writer.field("owner", guild.ownerID == userID)
            if let ids = answers[guild.id] { writer.field("onboarding_responses", ids) }
        }
        writer.field("guild_profiles", JSON.array(try await AuthoredTexts(database).guildProfiles(of: userID)))
        let requests = try await JoinRequests(database).list(of: userID, withApproved: true, limit: 10_000)
        writer.field("join_requests", JSON.array(requests.map(\.request.json)))
    }

    /// A failure breaks the connection, so a partial archive never looks whole.
    private func body(_ head: [UInt8], _ user: User) -> ResponseBody {
        ResponseBody { output in
            try await output.write(ByteBuffer(bytes: head))
            var messages = AuthoredMessages(system.database, authorID: user.id)
            var separator = ""
            while let page = try await messages.next() {
                let people = try await Users(system.database).batch(
                    Array(Set(page.flatMap { $0.mentions + $0.copiedUsers })))
                // White space keeps a proxy waiting while nothing is found.
                var buffer = ByteBuffer(string: " ")
                for message in page {
                    var writer = JSONWriter()
                    message.renewingUsers(from: people).write(
                        to: &writer, author: user, mentions: message.mentions.compactMap { people[$0] },
                        mediaBase: mediaBase)
                    buffer.writeString(separator + "\n")
                    buffer.writeBytes(writer.bytes)
                    separator = ","
                }
                try await output.write(buffer)
            }
            try await output.write(ByteBuffer(string: #"],"threads":["#))
            var last: ChannelID?
            while case let page = try await AuthoredTexts(system.database).threads(of: user.id, after: last),
                !page.isEmpty
            {
                var buffer = ByteBuffer()
                for thread in page {
                    buffer.writeString(last == nil ? "\n" : ",\n")
                    buffer.writeBytes(thread.encoded())
                    last = thread["id"]?.snowflakeValue
                }
                try await output.write(buffer)
            }
            try await output.write(ByteBuffer(string: "]}\n"))
            try await output.finish(nil)
        }
    }
}
