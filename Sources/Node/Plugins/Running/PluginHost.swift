import FluxAPI
import FluxCluster
import FluxCore
import Metrics

/// Runs the plugins of the guilds that this node owns. See docs/internals/plugins.md.
@PluginActor
package final class PluginHost {
    private let services: PluginServices
    private let catalog: PluginCatalog
    private var loaded: [String: LoadedPlugin] = [:]
    /// All guilds with plugins, whoever owns them.
    private var guilds: [GuildID: PluginGuild] = [:]
    /// By bot.
    private var instances: [UserID: PluginInstance] = [:]
    /// That of the last full load. Nil asks for another.
    private var checksum: Int64?
    private var latestUpdate: Task<Void, any Error>?
    /// The time of the last poll, if that left nothing to do.
    private var settledAt: Timestamp?
    private var isNotifying = false
    private var isStopping = false

    package nonisolated init(services: PluginServices, catalog: PluginCatalog) {
        self.services = services
        self.catalog = catalog
    }

    package nonisolated var jobs: [Job] {
        let database = services.store.database
        return [
            // A DM to a plugin is queued in its own commit.
            Job("plugins.poll", every: .seconds(1)) { try await self.poll() }
                .onChange(in: database, routineToo: true) { try await self.nextPoll() },
            Job("plugins.commit", every: .seconds(1)) { try await self.commit() }
                .onChange(in: database) { await self.areAtRest ? nil : .now() },
            Job("plugins.roles", every: .seconds(5)) { try await self.services.roles.syncOutdated(self.catalog.all()) }
                .onChange(in: database),
            Job("plugins.secrets", every: .seconds(5)) {
                try await GuildPluginStore(database: database).sealTexts(of: self.catalog.all())
            }.onChange(in: database),
            Job("plugins.imports", every: .seconds(5)) { try await self.services.store.applyLeftImports() }
                .onChange(in: database),
            Job("plugins.expire", every: .seconds(300)) { try await self.services.store.expireLog() },
            services.posts.job,
        ]
    }

    /// Takes up a change of a guild's plugins, and waits up to three seconds until they run with it, on whichever node.
    /// - Parameter guildID: nil after a change of code.
    package func changed(_ guildID: GuildID?) async {
        let start = ContinuousClock.now
        while .now < start + .seconds(3), !Task.isCancelled {
            try? await update { try await self.load(guildID) }
            guard let guildID, guilds[guildID]?.plugins.allSatisfy(\.isSettled) == false else { return }
            try? await Task.sleep(for: .milliseconds(10) + (.now - start) / 4)
        }
    }

    /// Lets the plugins finish their queues, and commits their changes.
    package func stop() async {
        isStopping = true
        for instance in instances.values { instance.stop(within: .seconds(2)) }
        let deadline = ContinuousClock.now + .seconds(4)
        while .now < deadline, !instances.values.allSatisfy(\.hasEnded) {
            // In a task, because Postgres may not answer within the deadline.
            Task { try? await commit() }
            try? await Task.sleep(for: .milliseconds(50))
        }
    }

    /// Commits at once. Returns whether a guild's plugins had already handled their events and committed their changes.
    package func flush(_ guildID: GuildID) async throws -> Bool {
        // Their sessions live on this loop, and may not have passed an event on yet.
        let mesh = services.system.mesh
        await withCheckedContinuation { passed in mesh.post(to: mesh.index(of: Slot(of: guildID))) { passed.resume() } }
        let wereIdle = instances.values.allSatisfy { $0.run.guildID != guildID || $0.isIdle }
        try await commit()
        return wereIdle
    }

    /// Runs the handler of an incoming request. It waits for a plugin that is about to start here, as after a hand-over.
    func answer(_ request: IncomingRequest, to pluginID: String, in guildID: GuildID) async throws -> IncomingResponse {
        let deadline = ContinuousClock.now + .seconds(PluginLimits.incomingSeconds - 1)
        while .now < deadline, !isStopping, let guild = guilds[guildID], services.system.owns(guild.slot),
            let row = guild.plugins.first(where: { $0.latestRun.pluginID == pluginID }), row.halt == nil,
            loaded[pluginID]?.code.manifest.takesRequests == true
        {
            if let instance = instances[row.botID] { return try await instance.answer(request, startingBy: deadline) }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw APIError.serviceUnavailable
    }

    private func commit() async throws {
        try await services.committer.commit(
            instances.values.map(\.storage).filter { !$0.buffer.isCommitted && !$0.isFenced })
    }

    private func poll() async throws {
        try await update { [self] in
            let now = Timestamp.now()
            let (latest, due) = try await services.store.poll(at: now)
            if latest != checksum {
                try await load(nil)
                checksum = latest
            }
            for instance in due.compactMap({ instances[$0] }).shuffled().prefix(PluginLimits.startsPerPoll) {
                instance.findDueWork(at: now)
            }
            settledAt = due.isEmpty ? now : nil
        }
    }

    private var areAtRest: Bool { instances.values.allSatisfy(\.isAtRest) }

    private func nextPoll() async throws -> Timestamp? {
        guard let settledAt, checksum != nil, areAtRest, !isNotifying else { return .now() }
        return try await services.store.nextTimer(after: settledAt)
    }

    /// Reads from Postgres and acts on the result. Updates run one at a time, so that an older reading never replaces a newer one.
    private func update(reading: @escaping @PluginActor () async throws -> Void) async throws {
        latestUpdate = Task { [previous = latestUpdate] in
            _ = await previous?.result
            let ended = instances.filter(\.value.hasEnded).keys
            for botID in ended { instances[botID] = nil }
            // A kick of the bot does not change the checksum.
            if !ended.isEmpty { checksum = nil }
            try await reading()
            if !isStopping { try await reconcile() }
            Gauge(label: "flux_plugins_running").record(instances.count)
        }
        try await latestUpdate?.value
    }

    /// - Parameter guildID: nil for all guilds.
    private func load(_ guildID: GuildID?) async throws {
        checksum = nil
        let codes = try await catalog.all()
        // New code may need consent in any guild.
        let scope = codes.mapValues(\.digest) == loaded.mapValues(\.code.digest) ? guildID : nil
        let rows = Dictionary(
            grouping: try await services.store.enabled(in: scope, codes: codes), by: \.latestRun.guildID)
        loaded = codes.mapValues { code in
            loaded[code.manifest.id].flatMap { $0.code.digest == code.digest ? $0 : nil } ?? LoadedPlugin(code)
        }
        for id in scope.map({ [$0] }) ?? Set(guilds.keys).union(rows.keys) {
            let (guild, plugins) = (guilds[id] ?? PluginGuild(id), rows[id] ?? [])
            for former in guild.plugins where !plugins.contains(where: { $0.botID == former.botID }) {
                instances[former.botID]?.stop()
            }
            guild.plugins = plugins
            guilds[id] = plugins.isEmpty ? nil : guild
        }
    }

    private func reconcile() async throws {
        var (unstarted, halted) = ([EnabledPlugin](), [EnabledPlugin]())
        for guild in guilds.values {
            let ownsGuild = services.system.owns(guild.slot)
            for row in guild.plugins {
                let instance = instances[row.botID]
                switch row.step(ownsGuild: ownsGuild, ownRun: instance?.run.number) {
                case .keep: if let plugin = loaded[row.latestRun.pluginID] { instance?.update(to: row, plugin: plugin) }
                case .start: unstarted.append(row)
                case .handOver: instance?.stop(within: .seconds(2))
                case .stop: instance?.stop()
                case .notifyOwner: halted.append(row)
                }
            }
        }
        if !halted.isEmpty || !unstarted.isEmpty { settledAt = nil }
        if !halted.isEmpty, !isNotifying { notifyOwners(of: halted) }
        if !unstarted.isEmpty { try await start(unstarted.prefix(PluginLimits.startsPerPoll)) }
    }

    private func start(_ rows: ArraySlice<EnabledPlugin>) async throws {
        for (run, configured) in try await services.store.claim(rows.map(\.latestRun), for: services.system.identity) {
            guard !isStopping, var row = rows.first(where: { $0.botID == run.botID }), let guild = guilds[run.guildID],
                let plugin = loaded[run.pluginID]
            else { continue }
            (row.latestRun, row.configured) = (run, configured)
            let instance = PluginInstance(row, plugin: plugin, guild: guild, services: services)
            instances[run.botID] = instance
            instance.update(to: row, plugin: plugin)
        }
    }

    private func notifyOwners(of rows: [EnabledPlugin]) {
        isNotifying = true
        Task {
            for row in rows where !isStopping { try? await services.notifyOwner(of: row) }
            try? await update { try await self.load(nil) }
            isNotifying = false
        }
    }
}
