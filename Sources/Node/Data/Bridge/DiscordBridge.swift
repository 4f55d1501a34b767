import FluxAPI
import FluxClient
import FluxCore
import FluxStore

/// One guild's bridge: a session of Discord's gateway, a look at the logs here, and a task for each channel (docs/internals/moving.md).
struct DiscordBridge: Sendable {
    private static let tick = Duration.milliseconds(250)
    /// Discord is also asked without an event, in case its gateway is silent.
    private static let ticksPerPoll = 240
    /// 1,000 new sessions in a day reset a bot's token.
    private static let sessionReserve = 100
    private static let sessionsPerClient = 10

    let guild: GuildID
    let runner: MoveRunner
    let store: Bridges

    init(of guild: GuildID, runner: MoveRunner) {
        (self.guild, self.runner) = (guild, runner)
        store = Bridges(of: guild, in: runner.database)
    }

    /// Ends when it is cancelled. Throws if Discord refuses the bot, or another node has taken over.
    func run() async throws {
        guard let bridge = try await store.takeOver() else { return }
        let client = runner.client(bridge.token)
        let inboxes = Dictionary(uniqueKeysWithValues: bridge.channels.map { ($0.id, BridgeInbox()) })
        do {
            // Messages without their text must not be carried, because they would not be read again.
            let preview = try await DiscordPreview(client, guild: guild)
            guard preview.guild != nil else {
                throw Stop(description: "The bot is not in the guild on Discord. Invite it again.")
            }
            guard preview.readsContent else { throw Stop(description: DiscordPreview.contentRemedy) }
            let stickers = try await GuildLoading(runner.database).load(guild)?.stickers.map(\.id) ?? []
            let format = DiscordFormat(addresses: runner.discord, stickers: Set(stickers))
            let downloads = DiscordDownloads(client: client, format: format, spool: runner.spool)
            try await store.report(nil)
            try await withThrowingTaskGroup(of: Void.self) { group in
                for channel in bridge.channels {
                    guard let inbox = inboxes[channel.id] else { continue }
                    group.addTask {
                        try await ChannelBridge(
                            channel, of: self, inbox: inbox, downloads: downloads, bot: preview.botID
                        ).run()
                    }
                }
                group.addTask { try await watchLogs(inboxes) }
                group.addTask { try await listen(token: bridge.token, preview.applicationID, downloads, inboxes) }
                try await group.next()
                group.cancelAll()
            }
        } catch {
            if !Task.isCancelled { try? await store.report("\(error)") }
            throw error
        }
    }

    private struct Stop: Error, CustomStringConvertible { let description: String }

    private func watchLogs(_ inboxes: [ChannelID: BridgeInbox]) async throws {
        for count in 1... {
            let channels = try? await Channels(runner.database).batch(Array(inboxes.keys))
            for (id, inbox) in inboxes {
                if let channels, channels[id] == nil, count > 1 {
                    throw Stop(description: "A bridged channel was deleted.")
                }
                if count % Self.ticksPerPoll == 0 { inbox.add(.init(hasNew: true)) }
                inbox.tick(head: channels?[id]?.lastSeq)
            }
            try await Task.sleep(for: Self.tick)
        }
    }

    private func listen(
        token: String, _ application: ApplicationID, _ downloads: DiscordDownloads, _ inboxes: [ChannelID: BridgeInbox]
    )
        async throws
    {
        let client = downloads.client
        let command: JSON = [
            "name": .string(ProofLinks.command), "type": 1, "description": "Get your link to this community's new home",
        ]
        do {
            try await client.send(.POST, "/applications/\(application)/guilds/\(guild)/commands", json: command)
        } catch DiscordError.refused {}
        let gateway = try await client.get("/gateway/bot")
        guard gateway["session_start_limit"]?["remaining"]?.intValue ?? .max > Self.sessionReserve else {
            throw Stop(
                description: "The bot has started too many sessions today. The bridge waits, and then catches up.")
        }
        let session = try GatewayClient(
            url: gateway["url"]?.stringValue ?? "", intents: [.guilds, .guildMessages, .messageContent]
        ) { token }
        await session.followResumeURL()
        var sessions = 0
        do {
            for try await event in try await session.connect() {
                if event.name == "READY" {
                    sessions += 1
                    guard sessions <= Self.sessionsPerClient else {
                        throw Stop(description: "Discord keeps ending the bot's session.")
                    }
                    for inbox in inboxes.values {
                        inbox.add(.init(hasNew: true, hasGap: true, hasNewPermissions: true))
                    }
                } else if event.name == "CHANNEL_UPDATE", let id = event.data["id"]?.snowflakeValue {
                    inboxes[id]?.add(.init(hasNewPermissions: true))
                } else if event.name.hasPrefix("GUILD_ROLE_"), event.data["guild_id"]?.snowflakeValue == guild {
                    for inbox in inboxes.values { inbox.add(.init(hasNewPermissions: true)) }
                } else if event.name == "INTERACTION_CREATE" {
                    try? await answer(event.data, downloads)
                } else if let inbox = event.data["channel_id"]?.snowflakeValue.flatMap({ inboxes[$0] }) {
                    if let work = BridgeInbox.Work(event, ownWebhook: inbox.webhook) { inbox.add(work) }
                }
            }
        } catch GatewayError.closed(let code) {
            throw code == 4_004
                ? DiscordError.wrongToken
                : Stop(description: "Discord closed the gateway with \(code). \(DiscordPreview.contentRemedy)")
        }
        try Task.checkCancellation()
    }

    /// Answers the slash command with the member's one-time link, which only they see. Discord has just said what roles they have.
    private func answer(_ interaction: JSON, _ downloads: DiscordDownloads) async throws {
        guard interaction["type"] == 2, interaction["data"]?["name"] == .string(ProofLinks.command),
            interaction["guild_id"]?.snowflakeValue == guild, let id = interaction["id"]?.snowflakeValue,
            let token = interaction["token"]?.stringValue, let member = interaction["member"],
            let user = member["user"]?["id"]?.snowflakeValue
        else { return }
        let survey = ExportedGuild(GuildLayout(id: guild, name: ""))
        // Discord waits 3 s for the answer, so no avatar is fetched.
        survey.add(
            member: member,
            as: downloads.format.person(member["user"], member: member).overlaid(with: ["avatarUrl": nil]))
        survey.people[user]?.author.rights.threads =
            try await ImportedAuthors(of: guild, in: runner.database).find(user)?.rights.threads ?? []
        let authors = try await Placeholders(
            survey: survey, media: media(DiscordMedia(downloads)), database: runner.database
        ).write()
        try await runner.database.run(ImportedAuthors.put(authors, in: guild, knowsMembers: true))
        var text: String
        do {
            let code = try await ProofLinks(runner.database).issue(for: user, in: guild)
            text = "Open this link within an hour, and give it to nobody: <\(runner.publicOrigin)/proof/\(code)>"
        } catch let refusal as APIError { text = refusal.message }
        try await downloads.client.send(
            .POST, "/interactions/\(id)/\(PercentEncoding.encode(token))/callback",
            json: ["type": 4, "data": ["content": .string(text), "flags": JSON(MessageLimits.ephemeralFlag)]],
            patience: .short)
    }

    func media(_ source: DiscordMedia) -> ImportedMedia {
        ImportedMedia(
            source, report: MoveReport(isSilent: true),
            server: ServerData(database: runner.database, storage: runner.storage))
    }
}

extension BridgeInbox.Work {
    /// Nil for an event that needs no look.
    init?(_ event: GatewayEvent, ownWebhook: WebhookID?) {
        let isOwn = ownWebhook != nil && event.data["webhook_id"]?.snowflakeValue == ownWebhook
        let ids = Set(([event.data["id"] ?? .null] + event.data.elements("ids")).compactMap(\.snowflakeValue))
        switch event.name {
        case "MESSAGE_CREATE" where !isOwn: self.init(hasNew: true, created: ids)
        case "MESSAGE_UPDATE" where !isOwn, "MESSAGE_DELETE", "MESSAGE_DELETE_BULK": self.init(changed: ids)
        default: return nil
        }
    }
}
