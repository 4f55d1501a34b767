import FluxAPI
import FluxConfiguration
import FluxData
import FluxFiles
import FluxOutgoing
import Logging
import NIOCore

extension NodeEdge {
    /// Every feature of a node.
    static func features(
        _ configuration: NodeConfiguration, engine: NodeEngine, store: NodeStore, services: Services,
        accounts: AccountSystem,
        administration: Administration, copier: FileCopier, readiness: Readiness, webClient: WebClient,
        importSpool: UploadSpool, push: WebPushClient, mail: MailServer?, group: any EventLoopGroup, logger: Logger
    ) throws(CommandFailure) -> [any Feature] {
        let (database, node, origin) = (store.database, store.identity.node.rawValue, engine.address.origin)
        let outgoing = configuration.outgoingHTTP(on: group, logger: logger)
        let discord = try configuration.discord.addresses()
        let imports = ImportServices(
            services: services, database: database, discord: discord, http: outgoing, publicOrigin: origin)
        let mover = MoveRunner(
            services: services, database: database, bulk: store.search, storage: copier.storage, spool: importSpool,
            discord: discord,
            http: outgoing, publicOrigin: origin, logger: logger)
        let previews = engine.realtime.previewQueue.map { queue in
            PreviewFeature(
                services: services, queue: queue, outgoing: outgoing, userAgent: configuration.previews.userAgent,
                logger: logger)
        }
        let resizer = ImageResizer(cache: copier.storage.images, logger: logger)
        let events = ScheduledEventFeature(services: services, database: database)
        let homes = HomeSignIn(
            system: accounts, services: services, http: outgoing, gate: store.settings.registrationGate
        ) { [settings = store.settings] in settings.current(\.homes) }
        let connectedUsers: PruneFeature.ConnectedUsers = { [realtime = engine.realtime] before, limit in
            try await realtime.users(connectedTo: Int(node), before: before, limit: limit)
        }
        let features: [any Feature] = [
            ServerFeature(services: services),
            UserFeature(services: services),
            GuildFeature(services: services, accounts: accounts),
            DeletedGuildFeature(services: services, system: accounts),
            StickerFeature(services: services, database: database),
            SoundboardFeature(services: services),
            MemberFeature(services: services),
            BanExpiryFeature(services: services, database: database),
            PruneFeature(services: services, database: database, connectedUsers: connectedUsers),
            KeywordFeature(services: services, database: database, connectedUsers: connectedUsers),
            ChannelFeature(services: services),
            ThreadFeature(
                services: services, forums: ForumRoutes(services: services, database: database, search: store.search),
                jobs: [
                    Job("threads.unload", every: .seconds(3_600)) { [realtime = engine.realtime] in
                        try await realtime.unloadQuietThreads()
                    }
                ]),
            VoiceFeature(services: services),
            StreamKeyFeature(services: services, database: database),
            events,
            MessageFeature(services: services),
            UploadFeature(services: services, database: database) { readiness.current.contains(.draining) },
            PollFeature(services: services, database: database),
            AnnouncementFeature(services: services, database: database),
            GIFFeature(
                services: services, database: store.search,
                provider: configuration.gifs.provider(http: outgoing, logger: logger)),
            DeletedItemFeature(services: services, database: database),
            ModerationFeature(services: services, database: database),
            UndoFeature(services: services, database: database),
            RetentionFeature(services: services, database: database),
            HoldFeature(services: services, system: accounts, publicOrigin: origin),
            RejoinFeature(services: services, database: database, publicOrigin: origin),
            SuspensionFeature(services: services, database: database, publicOrigin: origin),
            NewMemberFeature(services: services, database: database),
            ReportFeature(services: services, database: database),
            SearchFeature(services: services, database: store.search, node: node, lanes: engine.realtime.lanes) {
                [realtime = engine.realtime] in try await realtime.render($0, with: $1)
            },
            ImportFeature(imports: imports, mover: mover, store: store, realtime: engine.realtime),
            TemplateFeature(imports: imports),
            WebhookFeature(services: services, database: database, outgoing: outgoing, publicOrigin: origin),
            ApplicationFeature(services: services, database: database, system: accounts, outgoing: outgoing),
            OAuthFeature(services: services, system: accounts),
            InteractionFeature(
                services: services, database: database, system: accounts, outgoing: outgoing),
            AccountFeature(
                system: accounts, services: services, gate: store.settings.registrationGate,
                provider: configuration.openIDProvider(origin: accounts.origin, http: outgoing),
                mail: mail.map { AccountMail(system: accounts, server: $0) },
                homes: homes),
            HomeFeature(homes, signer: engine.proxySigner),
            PushFeature(services: services, queue: engine.realtime.pushQueue, client: push, publicOrigin: origin),
            ReminderFeature(
                services: services, database: database, client: push, sources: [.event: events.reminderSource]),
            ScheduledMessageFeature(services: services, database: database),
            FileFeature(
                copier: copier, resizer: resizer, adminState: administration.adminState,
                access: FileAccess(services: services, system: accounts), database: database, node: node,
                readiness: readiness, logger: logger),
            PublicFeature(
                services: services, database: database, visitors: store.visitors,
                files: FileRoutes(storage: copier.storage, adminState: administration.adminState, resizer: resizer),
                publicOrigin: origin, fontPath: webClient.fontPath),
            ImageProxyFeature(services: services, signer: engine.proxySigner, resizer: resizer, outgoing: outgoing),
            HealthFeature(readiness: readiness, cluster: store.identity.cluster, database: database),
            administration,
        ]
        return features + (previews.map { [$0] } ?? [])
    }
}

extension GIFSettings {
    /// Nil without a key.
    fileprivate func provider(http: OutgoingHTTP, logger: Logger) -> KlipyClient? {
        guard let key, let address else { return nil }
        return KlipyClient(at: address, key: key.exposed, filter: contentFilter, http: http, logger: logger)
    }
}
