import FluxAPI
import FluxClient
import FluxCore
import FluxStore
import Logging

/// One guild's bridge: a session of Discord's gateway, a look at the logs here, and two tasks for each channel (docs/internals/moving.md).
struct DiscordBridge: Sendable {
    private static let tick = Duration.milliseconds(250)
    /// Discord is also asked without an event, in case its gateway is silent.
    private static let ticksPerPoll = 240
    /// 1,000 new sessions in a day reset a bot's token.
    private static let sessionReserve = 100
    private static let sessionsPerClient = 10
    private static let withoutGateway =
        "Until it is back, messages from Discord take up to a minute, its edits and deletions wait, and /flux does not answer."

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
        let inboxes = Dictionary(uniqueKeysWithValues: bridge.channels.map { ($0.id, BridgeInbox($0)) })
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
            // A client sends one request of a channel at a time, so a slow one would hold up the other direction.
            let (reader, writer) = (channelClient(bridge.token), channelClient(bridge.token))
            try await withThrowingTaskGroup(of: Void.self) { group in
                for channel in bridge.channels {
                    guard let inbox = inboxes[channel.id] else { continue }
                    group.addTask {
                        let shared = ChannelBridge(
                            .incoming, in: channel.id, of: self, inbox: inbox, client: reader, bot: preview.botID)
                        try await IncomingBridge(channel, shared, downloads: downloads).run()
                    }
                    group.addTask {
                        let shared = ChannelBridge(
                            .outgoing, in: channel.id, of: self, inbox: inbox, client: writer, bot: preview.botID)
                        try await OutgoingBridge(channel, shared).run()
                    }
                }
                group.addTask { try await watchLogs(inboxes) }
                group.addTask { try await saveStatuses(inboxes) }
                group.addTask {
                    try await keepListening(token: bridge.token, preview.applicationID, downloads, inboxes)
                }
                try await group.next()
                group.cancelAll()
            }
        } catch {
            if !Task.isCancelled { try? await store.reportStop(BridgeFailure(error).text) }
            throw error
        }
    }

    private struct Stop: Error, CustomStringConvertible { let description: String }

    /// It repeats no request, so a failure shows in the status at once. The channels retry by themselves.
    private func channelClient(_ token: String) -> DiscordClient {
        DiscordClient(
            runner.discord, http: runner.http, authorization: "Bot \(token)", patience: .short, parse: JSONRepair.parse)
    }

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

    private func saveStatuses(_ inboxes: [ChannelID: BridgeInbox]) async throws {
        var saved: [ChannelID: Bridges.Status] = [:]
        while true {
            for (id, inbox) in inboxes {
                let status = inbox.status.stored(at: .now())
                guard status != saved[id], (try? await store.save(status, of: id)) != nil else { continue }
                saved[id] = status
            }
            try await Task.sleep(for: Self.tick * 2)
        }
    }

    /// Messages cross without the gateway too, so only a refusal of the bot ends the bridge.
    private func keepListening(
        token: String, _ application: ApplicationID, _ downloads: DiscordDownloads, _ inboxes: [ChannelID: BridgeInbox]
    ) async throws {
        var failures = 0
        while true {
            let began = ContinuousClock.now
            do { return try await listen(token: token, application, downloads, inboxes) } catch {
                try Task.checkCancellation()
                if case GatewayError.closed(let code) = error {
                    throw code == 4_004
                        ? DiscordError.wrongToken
                        : Stop(description: "Discord closed the gateway with \(code). \(DiscordPreview.contentRemedy)")
                }
                var cause: any Error = error
                if case GatewayError.unreachable(let reason) = error { cause = DiscordError.unreachable("(\(reason))") }
                let failure = BridgeFailure(cause)
                if failure.scope == .bridge { throw error }
                failures = .now - began > .seconds(300) ? 1 : failures + 1
                await reportGateway(failure.text)
            }
            try await Task.sleep(for: MoveRunner.backoff.delay(after: failures))
        }
    }

    /// - Parameter failure: nil once a session is open.
    private func reportGateway(_ failure: String?) async {
        if let failure {
            runner.logger.warning("a bridge has no gateway", metadata: ["guild": "\(guild)", "error": "\(failure)"])
        }
        try? await store.report(
            failure.map { "The bridge has no connection to Discord's gateway. \($0) \(Self.withoutGateway)" })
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
            throw Stop(description: "The bot has started too many sessions today, so it waits.")
        }
        let session = try GatewayClient(
            url: gateway["url"]?.stringValue ?? "", intents: [.guilds, .guildMessages, .messageContent]
        ) { token }
        await session.followResumeURL()
        await session.connect(through: { [http = runner.http] in try await http.tunnel(toHost: $0, port: $1) })
        await session.reportLastingFailures {
            await reportGateway(BridgeFailure(DiscordError.unreachable("(\($0))")).text)
        }
        var sessions = 0
        for try await event in try await session.connect() {
            if event.name == "READY" || event.name == "RESUMED" { await reportGateway(nil) }
            if event.name == "READY" {
                sessions += 1
                guard sessions <= Self.sessionsPerClient else {
                    throw Stop(description: "Discord keeps ending the bot's session.")
                }
                for inbox in inboxes.values {
                    inbox.notePermissionChange()
                    inbox.add(.init(hasNew: true, hasGap: true))
                }
            } else if event.name == "CHANNEL_UPDATE", let id = event.data["id"]?.snowflakeValue {
                inboxes[id]?.notePermissionChange()
            } else if event.name.hasPrefix("GUILD_ROLE_"), event.data["guild_id"]?.snowflakeValue == guild {
                for inbox in inboxes.values { inbox.notePermissionChange() }
            } else if event.name == "INTERACTION_CREATE" {
                try? await answer(event.data, downloads)
            } else if let inbox = event.data["channel_id"]?.snowflakeValue.flatMap({ inboxes[$0] }) {
                if let work = BridgeInbox.Work(event, isOwn: inbox.isOwn(event.data)) { inbox.add(work) }
            }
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

    func media(_ source: any MediaSource) -> ImportedMedia {
        ImportedMedia(
            source, report: MoveReport(isSilent: true),
            server: ServerData(database: runner.database, storage: runner.storage))
    }
}

extension BridgeInbox.Work {
    /// Nil for an event that needs no look.
    init?(_ event: GatewayEvent, isOwn: Bool) {
        let ids = Set(([event.data["id"] ?? .null] + event.data.elements("ids")).compactMap(\.snowflakeValue))
        switch event.name {
        case "MESSAGE_CREATE" where !isOwn: self.init(hasNew: true, created: ids)
        case "MESSAGE_UPDATE" where !isOwn, "MESSAGE_DELETE", "MESSAGE_DELETE_BULK": self.init(changed: ids)
        default: return nil
        }
    }
}
