import FluxCommands
import FluxCore
import FluxStore

extension GuildActor {
    /// Plans every item on a copy of the guild, as the undo would on the guild itself. It holds neither the turn nor the loop.
    func previewUndo(_ command: GuildCommand) async throws -> CommandReply {
        try requireOwner(command)
        let selection = try UndoSelection(json: command.body, needsUntil: false)
        let page = try UndoPage(json: command.body)
        guard await previewTurns.enter() else { throw APIError.notCommitted }
        defer { previewTurns.leave() }
        let (scope, threads) = try await load(selection)
        let lookups = try await lookUpPeople(of: scope.items)
        let guildID = home.guildID
        let (access, stored, kept) = try await Lookups.resolve(on: self, logger: services.logger, reusing: lookups) {
            (
                try $0.find(UndoneAccess.lookup, selection), try $0.find(Integrations.storedWebhooks, guildID) ?? [],
                try $0.find(Integrations.keptWebhooks, guildID) ?? []
            )
        }
        let written = try await Lookups.resolve(on: self, logger: services.logger) {
            try WrittenMessages.find(selection, GuildRequest(command, planning($0)))
        }
        let copy = try GuildCopy(of: home)
        defer { copy.discard() }
        copy.state.undoneAccess = access
        // Only Postgres has the webhooks, so the preview follows them itself. A restoration drops those of former members.
        var webhooks = stored + kept.filter { copy.state.isMember($0.creator.id) }

        var (counts, shown, matches): ([UndoOutcome: Int], [JSON], Int) = ([:], [], 0)
        func count(_ outcome: UndoOutcome, _ json: @autoclosure () -> JSON) {
            counts[outcome, default: 0] += 1
            guard page.outcome ?? outcome == outcome else { return }
            if matches >= page.offset, shown.count < page.limit { shown.append(json()) }
            matches += 1
        }
        if let written { count(.undone, written.json(withChanges: true)) }
        for item in scope.items {
            // Its channel may have been restored only just now.
            if let id = item.targetID, copy.state.threads[id] == nil, let thread = threads[id] {
                copy.state.load(thread: thread)
            }
            let (result, changes) = try await Lookups.resolveAwaiting(
                on: self, logger: services.logger, reusing: lookups
            ) { lookups, guild in
                try await copy.plan(GuildRequest(command, guild.planning(lookups))) { state, request in
                    let planner = try UndoPlanner(item, request, state)
                    return (planner.result, planner.plan.changes)
                }
            }
            try await copy.run { state in _ = state.apply(changes, at: .now()) { _ in false } }
            if item.kind == .channel || item.kind == .webhook {
                for case .subject(IntegrationChange.webhookDeleted(let old)) in changes {
                    webhooks.removeAll { $0.id == old.id }
                }
                for case .subject(IntegrationChange.webhookChanged(let new, _)) in changes {
                    webhooks = webhooks.map { $0.id == new.id ? new : $0 }
                }
                let standing = webhooks.filter { copy.state.channels[$0.channelID] != nil }
                lookups.give([guildID: standing], to: Integrations.storedWebhooks)
            }
            count(result.outcome, result.json(withChanges: true))
        }
        try requireOwner(command)
        let until = [scope.until, written?.newest].compactMap(\.self).max()
        let reply: JSON = [
            "until": until.map { JSON($0) } ?? .null, "next_until": scope.nextUntil.map { JSON($0) } ?? .null,
            "total": JSON(counts.values.reduce(0, +)), "counts": UndoOutcome.json(counts), "items": .array(shown),
        ]
        return .ok { $0.json(reply) }
    }

    private func requireOwner(_ command: GuildCommand) throws(APIError) { _ = try plan(command, Lookups()) }

    /// The items, and the archived threads among them, which the guild may not hold.
    private func load(_ selection: UndoSelection) async throws -> (UndoScope, threads: [ChannelID: Channel]) {
        do {
            guard let scope = try await UndoScope.load(selection, of: home.guildID, from: services.database) else {
                throw APIError.unknownAuditEntry
            }
            let ids = scope.items.filter { $0.kind == .thread }.compactMap(\.targetID)
            let archived = try await Threads(services.database).batch(ids).filter { $0.thread?.isArchived == true }
            return (scope, Dictionary(archived.map { ($0.id, $0) }) { first, _ in first })
        } catch is StoreError { throw APIError.notCommitted }
    }

    /// Bans come by the thousand, so their queries are made once for all.
    private func lookUpPeople(of items: [UndoItem]) async throws -> Lookups<GuildActor> {
        let lookups = Lookups<GuildActor>()
        let deletions = items.flatMap(\.entries).filter(\.mayDeleteMessages).map(\.id)
        try await Lookups.resolve(on: self, logger: services.logger, reusing: lookups) {
            _ = try $0.find(UndoPlanner.keptMessages, all: deletions)
        }
        let ids = items.filter { $0.kind == .member }.compactMap(\.targetID)
        for start in stride(from: 0, to: ids.count, by: Users.batchLimit) {
            let piece = Array(ids[start...].prefix(Users.batchLimit))
            try await Lookups.resolve(on: self, logger: services.logger, reusing: lookups) {
                _ = try $0.find(GuildPlanning.accounts, all: piece)
                _ = try $0.find(UndoPlanner.banEntries, all: piece)
                _ = try $0.find(Returns.removals, all: piece)
            }
        }
        return lookups
    }
}
