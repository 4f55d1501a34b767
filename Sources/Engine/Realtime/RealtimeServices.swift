import FluxCluster
import FluxCommands
import FluxCore
import FluxStore
import Logging
import NIOConcurrencyHelpers
import Synchronization

/// The services that every actor and session of a node shares. Everything here is safe from every thread.
public final class RealtimeServices: Sendable {
    let system: ClusterActorSystem
    let mesh: LoopMesh
    let database: Database
    let lanes: LanePool
    let limits: SessionLimits
    let settings: RealtimeSettings
    let identifiers: IdentifierSource
    let clock: RealtimeClock
    let channels: ChannelLocationCache
    let users: UserCache
    let budgets: BudgetClient
    let messages: Messages
    let reactions: MessageReactions
    let pins: Pins
    let channelEvents: ChannelEvents
    let renderer: MessageRenderer
    let channelReads: Channels
    let userReads: Users
    let memberships: Memberships
    let stickers: Stickers
    let directMessages: DirectMessages
    let relationships: Relationships
    let readStates: ReadStates
    let userSettings: Settings
    /// Batches the lookups that each session makes once or twice. Thousands of sessions that return at once cost only a few batches.
    let userLoading: BatchLoader<UserID, LoadedUser>
    let readyParts: BatchLoader<UserID, ReadyParts>
    let storedReadStates: BatchLoader<ReadStateRequest, [StoredReadState]>
    let storedThreads: BatchLoader<[ChannelID], [Channel]>
    let storedMarks: BatchLoader<ReadStateRequest, [ChannelID: MessageID]>
    let badgeSources: BatchLoader<UserID, BadgeSources>
    let mentionLists: BatchLoader<[MentionCache.Key], [Snowflake: MentionList]>
    let mentionCache = MentionCache()
    let mentionCounts: BatchLoader<[MentionQuestion], [MentionCount?]>
    /// People's conversations, open and closed.
    let conversationLists: BatchLoader<UserID, [DirectMessage]>
    let recentReceipts: BatchLoader<UserID, [Receipt]>
    /// Tells an owner whether it still is one, before it answers from memory.
    let leases: LeaseReader
    /// Every write in a DM asks for this.
    let directAccess: BatchLoader<DirectAccess.Pair, DirectAccess>
    let outbox: Outbox
    /// A wave of joins makes all these people look into their outbox, and then at their guilds.
    let userOutboxes: BatchLoader<UserID, [OutboxEntry]>
    let membershipUpdates: BatchLoader<MembershipUpdate.Request, MembershipUpdate>
    let performedCommands: PerformedCommands
    /// A node's death activates hundreds of guilds at once.
    let smallGuilds: BatchLoader<GuildID, LoadedGuild>
    let invites: Invites
    let bans: Bans
    let sessions: SessionDirectory
    let logger: Logger
    let measurements = RealtimeMeasurements()
    let pageCopies = NIOLockedValueBox(PageCopies())
    let pushQueue = PushQueue()
    let links: StreamLinks
    let moves: SessionMoves
    let rollCalls: RollCalls
    /// The state that former owners of this node's slots have left.
    let slotMemories = HandoverStates()
    private let draining = Atomic<Bool>(false)
    private let roomNeededUntil = Atomic<UInt64>(0)
    private let openingManyUntil = Atomic<UInt64>(0)
    /// How many large guilds this node is reading from Postgres, and for how many guilds' new owners its relays wait.
    let loadingGuilds = Atomic<Int>(0)
    /// See `Realtime.onRevocation`.
    let refuseTokens: NIOLockedValueBox<@Sendable ([LoginID], [UserID]) -> Void> = .init({ _, _ in })
    let aloneUntil = NIOLockedValueBox(ContinuousClock.now)
    private let apart = Atomic<Bool>(false)
    private let members = NIOLockedValueBox<[NodeID: Health]?>(nil)
    private let unfitPeers = NIOLockedValueBox<Set<NodeID>>([])

    init(
        system: ClusterActorSystem, mesh: LoopMesh, database: Database, lanes: LanePool,
        identifiers: IdentifierSource, limits: SessionLimits, settings: RealtimeSettings, logger: Logger
    ) {
        self.system = system
        self.mesh = mesh
        self.database = database
        self.lanes = lanes
        self.limits = limits
        self.settings = settings
        self.identifiers = identifiers
        self.logger = logger
        clock = RealtimeClock()
        channels = ChannelLocationCache(database: database)
        users = UserCache(database: database)
        messages = Messages(database)
        reactions = MessageReactions(database)
        pins = Pins(database)
        channelEvents = ChannelEvents(database)
        channelReads = Channels(database)
        userReads = Users(database)
        memberships = Memberships(database)
        stickers = Stickers(database)
        directMessages = DirectMessages(database)
        relationships = Relationships(database)
        readStates = ReadStates(database)
        userSettings = Settings(database)
        let loading = UserLoading(database)
        let kind = StreamKey.Kind.user.rawValue
        userLoading = BatchLoader(gathers: true) { ids throws(StoreError) in
            try await loading.load(ids, outboxKind: kind)
        }
        readyParts = BatchLoader(gathers: true) { ids throws(StoreError) in
            try await loading.readyParts(ids, outboxKind: kind)
        }
        let readStates = readStates
        mentionCounts = BatchLoader(gathers: true) { lists throws(StoreError) in
            try await readStates.count(lists: lists)
        }
        storedReadStates = BatchLoader { requests throws(StoreError) in try await readStates.find(requests) }
        storedThreads = BatchLoader { lists throws(StoreError) in try await Threads(database).batch(lists: lists) }
        storedMarks = BatchLoader(gathers: true, atMost: .milliseconds(10)) { requests throws(StoreError) in
            try await readStates.marks(requests)
        }
        badgeSources = BatchLoader(gathers: true) { ids throws(StoreError) in try await readStates.sources(of: ids) }
        let cache = mentionCache
        mentionLists = BatchLoader { keys throws(StoreError) in try await cache.load(keys, from: database) }
        conversationLists = BatchLoader(gathers: true) { ids throws(StoreError) in try await loading.directMessages(ids)
        }
        recentReceipts = BatchLoader(gathers: true) { ids throws(StoreError) in
            try await DirectMessages(database).recentReceipts(for: ids)
        }
        leases = LeaseReader(
            database, for: NodeRun(node: system.identity.id.rawValue, incarnation: system.identity.incarnation))
        // Delivery waits for it.
        directAccess = BatchLoader(gathers: true, atMost: .milliseconds(2)) { pairs throws(StoreError) in
            try await DirectAccessReads(database).find(pairs, at: .now())
        }
        outbox = Outbox(database)
        userOutboxes = BatchLoader { ids throws(StoreError) in try await Outbox(database).pending(for: ids, kind: kind)
        }
        membershipUpdates = BatchLoader { requests throws(StoreError) in
            try await MembershipUpdate.load(requests, from: database)
        }
        performedCommands = PerformedCommands(database)
        smallGuilds = BatchLoader(gathers: true) { ids throws(StoreError) in
            try await GuildLoading(database).loadSmall(ids)
        }
        invites = Invites(database)
        bans = Bans(database)
        renderer = MessageRenderer(users: users, messages: messages, mediaBase: settings.mediaBase)
        sessions = SessionDirectory()
        budgets = BudgetClient(system: system, clock: clock, timeout: .milliseconds(settings.lenderTimeout))
        links = StreamLinks(system: system, mesh: mesh, clock: clock, logger: logger)
        moves = SessionMoves(system: system, mesh: mesh, sessions: sessions, logger: logger)
        rollCalls = RollCalls(system: system, mesh: mesh, sessions: sessions, logger: logger)
    }

    var voiceRelay: VoiceRelay { VoiceRelay(system: system, mesh: mesh) }

    /// Whether sends or openings were late on some loop within the last quarter of a second.
    var needsRoom: Bool { clock.milliseconds < roomNeededUntil.load(ordering: .relaxed) }

    func askForRoom() { roomNeededUntil.store(clock.milliseconds + 250, ordering: .relaxed) }

    /// Whether some loop had many sessions opening within the last half second, as after a node's death.
    var isOpeningMany: Bool { clock.milliseconds < openingManyUntil.load(ordering: .relaxed) }

    func noteManyOpenings() { openingManyUntil.store(clock.milliseconds + 500, ordering: .relaxed) }

    /// This node's number, which is part of its ids.
    var nodeID: UInt16 { system.identity.id.rawValue }

    /// A handle for the guild, wherever it lives.
    func guild(_ id: GuildID) throws -> GuildActor { try system.handle(at: .guild(id)) }

    /// A handle for the user, wherever they live.
    func user(_ id: UserID) throws -> UserActor { try system.handle(at: .user(id)) }

    /// A handle for the channel, wherever it lives.
    /// - Throws: `.unknownChannel`; `.notCommitted` if it has to be looked up and cannot be.
    func channel(_ id: ChannelID) async throws -> ChannelActor {
        try system.handle(at: try await channels.locate(id).address(of: id))
    }

    /// Whether the node takes no new sessions.
    var isDraining: Bool { draining.load(ordering: .relaxed) || apart.load(ordering: .relaxed) }

    func setDraining(_ isDraining: Bool) { draining.store(isDraining, ordering: .relaxed) }

    /// Whether the node is cut off from others, so that its clients would not hear from them.
    func setApart(_ isApart: Bool) { apart.store(isApart, ordering: .relaxed) }

    /// How the members are held to be.
    func setMembers(_ healths: [NodeID: Health]) { members.withLockedValue { $0 = healths } }

    func setUnfitPeers(_ nodes: Set<NodeID>) { unfitPeers.withLockedValue { $0 = nodes } }

    /// Whether a node is unfit while this one is ready.
    func isUnfit(_ node: NodeID) -> Bool { unfitPeers.withLockedValue { $0.contains(node) } }

    /// The other members of the cluster.
    var peers: [NodeID] { members.withLockedValue { Array(($0 ?? [:]).keys) }.filter { $0 != system.identity.id } }

    var isSoleMember: Bool { members.withLockedValue { $0?.count == 1 } }

    /// Whether no other node can have taken a slot from this one.
    var isAlone: Bool { aloneUntil.withLockedValue { .now < $0 } && peers.isEmpty }

    /// Whether a node is no member, or its process held to be over: what lived there is not there any more.
    func isOver(_ node: NodeID) -> Bool {
        members.withLockedValue { $0.map { $0[node]?.isLiving != true } ?? false }
    }

    /// Whether a node has said that it stops.
    func hasLeft(_ node: NodeID) -> Bool { members.withLockedValue { $0?[node] == .left } }

    /// Whether a node is no member, or held to have died, with all that lived there. A node that leaves hands on what it has first.
    func hasDied(_ node: NodeID) -> Bool {
        members.withLockedValue { $0.map { ($0[node] ?? .dead) == .dead } ?? false }
    }

    /// - Throws: `SlotLoss`, if the node does not own the slot any more under this epoch: an actor that took long to read must not
    ///   begin then, as another one may have.
    func requireOwned(_ slot: Slot, at epoch: Epoch) throws(SlotLoss) {
        guard system.owns(slot), system.assignment(of: slot).epoch == epoch else { throw .notBegun }
    }

    /// Runs `body` on a loop of the node, in the order of the calls from one loop, one hop per turn.
    func run(on loop: Int, _ body: @escaping @Sendable (RealtimeLoop) -> Void) {
        mesh.run(on: loop, body)
    }

    /// Runs `body` on the loop where a session lives, if it still does. One that moves at this moment is followed.
    /// - Parameter home: where the session was last seen.
    func reach(_ key: SessionKey, from home: Int, _ body: @escaping @Sendable (Session) -> Void) {
        run(on: home) { $0.sessions.reach(key, body) }
    }

    /// Runs `body` on the loop of a stream's owner and relay.
    func run(onLoopOf key: StreamKey, _ body: @escaping @Sendable (RealtimeLoop) -> Void) {
        mesh.run(on: mesh.index(of: key.slot), body)
    }
}

extension RealtimeServices {
    /// Makes sure that ids greater than `floor`, the last one of a channel that this node takes up, can be minted.
    /// - Throws: `.notCommitted` if they cannot be reserved now.
    func reserveIdentifiers(above floor: Snowflake?) async throws(APIError) {
        guard let floor else { return }
        let identity = NodeRun(
            node: system.identity.id.rawValue, incarnation: system.identity.incarnation)
        do {
            try await identifiers.reserve(above: floor, for: identity, in: LeaseStore(database))
        } catch {
            logger.warning("ids cannot be reserved: \(error)")
            throw .notCommitted
        }
    }

    /// Makes this node's later ids greater than one that another node has minted, whose clock may be a little ahead.
    /// One that is far ahead moves only the ids of its own guild.
    func advanceIdentifiers(past floor: Snowflake?) async throws(APIError) {
        guard let floor, floor.timestampMilliseconds >= clock.wallMilliseconds else { return }
        try await reserveIdentifiers(above: floor)
        _ = try identifiers.next(above: floor)
    }
}

extension LoopMesh {
    /// Runs `body` with the engine's part of a loop, on that loop.
    func run(on loop: Int, _ body: @escaping @Sendable (RealtimeLoop) -> Void) {
        post(to: loop) {
            if let current = RealtimeLoop.current { body(current) }
        }
    }
}
