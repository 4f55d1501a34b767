import FluxAPI
import FluxConfiguration
import FluxCore
import FluxData
import FluxFiles
import FluxGateway
import FluxPlugins
import FluxRealtime
import FluxSecurity
import FluxStore
import Hummingbird
import HummingbirdCore
import Logging
import NIOCore
import ServiceLifecycle

/// The client-facing side of a node: the API's routes, the gateway, and the port that both share.
package struct NodeEdge: Sendable {
    /// An overloaded loop reads its sockets only a few times a second. If it then accepts too few, clients give up in the kernel's queue
    /// and join it again, and the node accepts nothing but closed connections from then on. `OpeningQueue` skips those at no cost.
    private static let acceptsPerTurn: UInt = 256

    let accounts: AccountSystem
    let copier: FileCopier
    let backups: BackupJobs
    /// They have to run as long as the port is open.
    let jobs: [Job]
    let gateway: Gateway
    let admission: ReadAdmission
    let plugins: PluginHost
    let mail: MailServer?
    let alerts: AlertSender
    /// Answers the administrators' API on the admin port.
    let operatorResponder: APIResponder
    private let responder: APIResponder
    private let loopRoutes: LoopRoutes
    private let tls: TLSContext?
    private let listen: Endpoint
    private let trustedProxies: TrustedProxies
    private let idle: Duration
    private let group: any EventLoopGroup

    /// Puts everything together; nothing is open yet.
    init(
        _ configuration: NodeConfiguration, engine: NodeEngine, store: NodeStore, directory: DataDirectory,
        listen: Endpoint, tls: TLSContext?, readiness: Readiness, group: any EventLoopGroup, logger: Logger
    ) throws(CommandFailure) {
        trustedProxies = TrustedProxies(configuration.trustedProxies) ?? .none
        idle = configuration.limits.httpIdle
        self.listen = listen
        self.group = group
        let address = engine.address
        let realtime = engine.realtime
        let identifiers = engine.identifiers
        self.tls = tls
        accounts = AccountSystem(
            database: store.database, hasher: PasswordHasher(parameters: .node), publicURL: address.origin,
            revoker: realtime, logger: logger, mintID: { try identifiers.next() })
        accounts.ended.follow(in: store.leases) { readiness.outage.withLockedValue { $0.forLogins(at: .now) } }
        accounts.ended.onEnd { realtime.closeSessions(of: $0) }
        realtime.onRevocation { [accounts] in accounts.refuse(logins: $0, bots: $1) }
        store.database.history?.keepEnded { [ended = accounts.ended] in ended.all }

        let shared = store.settings
        let reserve = DiskReserve(bytes: configuration.storage.keepFreeBytes)
        let spool: UploadSpool
        let importSpool: UploadSpool
        let images: ImageCache
        do {
            spool = try UploadSpool(directory: directory.file("uploads"), reserve: reserve)
            importSpool = try .forImports(in: directory.file("uploads") + "/imports", reserve: reserve)
            images = ImageCache(
                try DirectoryStorage(root: directory.file("image-cache"), reserve: reserve),
                bytes: configuration.storage.imageCacheBytes)
        } catch {
            throw CommandFailure(.cannotCreate, "\(directory.path): \(error)")
        }
        let storage = ClusterStorage(
            try configuration.storage.open(dataDirectory: directory.path, group: group), images: images,
            eraseDelay: configuration.storage.eraseDelay,
            database: store.database, system: engine.system, backup: BackupQueue(configuration))
        copier = FileCopier(
            storage: storage, spool: spool, place: configuration.storage.place(dataDirectory: directory.path))
        PeerFileServer.register(copier, in: engine.system)
        var services = Services(
            owners: realtime, directory: StoreDirectory(store.database), accounts: accounts, storage: storage,
            files: StoredFiles(store.database), spool: spool, multipart: shared.current(\.uploads),
            publicOrigin: address.origin)
        services.restoreSeconds = { shared.current(\.chat.restoreSeconds) }
        services.version = store.database.version
        services.messageLength = { shared.current(\.chat.messageLength) }
        services.colors = { shared.current(\.colors) }
        let concurrentReads = 16 * max(2, engine.system.mesh.count)
        let socketReads = ReadAdmission(
            concurrency: concurrentReads, rule: .node, guildOfChannel: { realtime.knownGuild(of: $0) },
            metric: "flux_socket_reads_waiting")
        admission = ReadAdmission(
            concurrency: concurrentReads, rule: .node, mustYield: { realtime.needsRoom || socketReads.isOverloaded },
            guildOfChannel: { realtime.knownGuild(of: $0) })
        services.admission = admission
        services.mediaBase = engine.mediaBase

        let adminState = AdminStateCache(store.database) { name, value in
            switch name {
            case .unreachedMediaPort, .restoredAccess: break
            case .announcement: realtime.announce(value ?? .null)
            case .logLevel:
                LogSink.standardError.levelOverride = value?["text"]?.stringValue.flatMap(Logger.Level.init(rawValue:))
            }
        }
        let backups = BackupJobs(configuration: configuration, database: store.database, logger: logger)
        self.backups = backups
        let administration = Administration(
            system: accounts, services: services, settings: shared, adminState: adminState,
            connectedUsers: realtime.users, lastBackup: { try await backups.last()?.begunAt })
        var webClient = try WebClientLocation(configuration.web).read(publicOrigin: address.origin, logger: logger)
        do throws(WebClientError) {
            try webClient.setApp(
                name: configuration.web.name, iconPath: configuration.web.icon, publicOrigin: address.origin)
        } catch {
            throw CommandFailure(.configuration, "web.icon: \(error)")
        }
        let push = WebPushClient(
            store.database, http: configuration.outgoingHTTP(on: group, logger: logger),
            contact: configuration.signIn.pushContact ?? address.origin, logger: logger)
        mail = configuration.mailServer()
        alerts = AlertSender(
            services: services, database: store.database, push: push, mail: mail, origin: address.origin)
        let features = try Self.features(
            configuration, engine: engine, store: store, services: services, accounts: accounts,
            administration: administration, copier: copier, readiness: readiness, webClient: webClient,
            importSpool: importSpool, push: push, mail: mail, group: group,
            logger: logger)
        let limits = RateLimitGate(
            configuration: shared.current(\.rateLimits), limiter: RealtimeRateLimiter(realtime: realtime))
        let routes = RouteTable(authenticator: accounts.authenticator, limits: limits)
        routes.admission = admission
        routes.version = store.database.version
        let tagged = features.map { (routes: $0.routes, tag: $0.tag) }
        for feature in tagged { routes.add(feature.routes, tag: feature.tag) }

        let catalog = PluginCatalog(store.database)
        let pluginServices = PluginServices(
            system: engine.system, sessions: realtime, database: store.database, shared: services,
            api: PluginAPI(routes: tagged.flatMap(\.routes), limits: limits, admission: admission, logger: logger),
            outgoing: configuration.outgoingHTTP(on: group, logger: logger),
            userAgent: configuration.previews.userAgent, publicOrigin: address.origin, logger: logger)
        plugins = PluginHost(services: pluginServices, catalog: catalog)
        PluginRelay.register(plugins, in: engine.system)
        let management = PluginFeature(
            system: accounts, services: services, administration: administration, catalog: catalog,
            roles: pluginServices.roles, publicOrigin: address.origin, loops: group
        ) { [plugins] in await plugins.changed($0) }
        routes.add(management.routes, tag: management.tag)
        operatorResponder = administration.operatorResponder(with: management.adminRoutes)

        var answers = APIResponder.Configuration(bodyLimit: shared.current(\.uploads.totalBytes), logger: logger)
        answers.slowRequests = engine.system.slowRequests
        answers.trustedProxies = trustedProxies
        answers.isBanned = adminState.isBanned
        webClient.archive = WebArchive(WebFiles(store.database))
        webClient.invites = InviteTags(services: services, publicOrigin: address.origin)
        answers.webClient = webClient
        responder = routes.makeResponder(configuration: answers)
        loopRoutes = LoopRoutes(
            tagged.flatMap(\.routes), services: services,
            commands: LoopCommands(owners: realtime, limits: limits, reads: admission),
            authenticator: accounts.authenticator, configuration: answers)
        jobs = features.flatMap(\.jobs) + management.jobs + plugins.jobs + [webClient.job]

        var settings = GatewayConfiguration(publicOrigin: address.origin)
        settings.unsentByteLimit = configuration.limits.slowConsumerBytes
        settings.sendMemory = configuration.limits.sendMemory.bytes(ofMemory: MachineMemory.bytes)
        settings.slowRequests = answers.slowRequests
        settings.isBanned = answers.isBanned
        settings.payloadLimit = { shared.current(\.gatewayPayloads) }
        settings.serverInfo = ServerFeature(services: services).info(with: webClient)
        settings.hasEnded = accounts.ended.contains
        settings.isOpeningMany = { realtime.isOpeningMany }
        settings.respond =
            SocketRequests(commands: LoopCommands(owners: realtime, limits: limits, reads: socketReads)).respond
        gateway = Gateway(
            configuration: settings, mesh: engine.system.mesh, sessions: realtime,
            authenticator: accounts.authenticator)
    }

    /// The server of the client port. `onListening` is called when it listens.
    func server(quietLogger: Logger, onListening: @escaping @Sendable () -> Void) throws -> any Service {
        var port = ClientPortConfiguration()
        port.tls = tls
        port.shedsRead = { [admission] in admission.sheds(path: $0) }
        port.loopRequest = { [loopRoutes] in loopRoutes.exchange($0, from: $1, id: $2) }
        port.trustedProxies = trustedProxies
        port.limits.idle = TimeAmount(idle)
        return try HTTPServerBuilder.clientPort(gateway: gateway, configuration: port).buildServer(
            configuration: ServerConfiguration(
                address: .hostname(listen.host, port: listen.port), backlog: 4_096),
            eventLoopGroup: group, logger: quietLogger, responder: responder.respond,
            onServerRunning: { listener in
                try? await listener.setOption(.maxMessagesPerRead, value: Self.acceptsPerTurn).get()
                onListening()
            })
    }
}
