import FluxCommands
import FluxCore
import FluxStore

/// The items of a selection, as a preview and the start of an undo see them.
struct UndoScope: Sendable {
    let items: [UndoItem]
    /// The newest entry.
    let until: Snowflake?
    /// The newest entry that is left over, because there were too many.
    let nextUntil: Snowflake?

    /// - Parameter entries: newest first.
    init(_ entries: [AuditEntry]) {
        var covered = entries.prefix(UndoSelection.entryLimit)
        let next = entries.dropFirst(covered.count).first
        // The entries of one request stay together.
        while let last = covered.last, let request = next?.requestID, last.requestID == request { covered.removeLast() }
        items = UndoItem.items(of: Array(covered))
        (until, nextUntil) = (covered.first?.id, entries.dropFirst(covered.count).first?.id)
    }

    /// Reads and groups the entries off the guild's loop. Nil if the selection names an unknown entry.
    static func load(_ selection: UndoSelection, of guildID: GuildID, from database: Database) async throws(StoreError)
        -> UndoScope?
    {
        try await withTaskExecutorPreference(globalConcurrentExecutor) { () async throws(StoreError) in
            try await AuditLog(database).entries(selection, of: guildID).map(UndoScope.init)
        }
    }
}

/// Starts an undo, and undoes its items.
extension GuildState {
    static let undoScopes = GuildLookup<UndoSelection, UndoScope>(each: { selection, guild in
        try await UndoScope.load(selection, of: guild.home.guildID, from: guild.services.database)
    })
    static let undoSteps = GuildLookup<GuildID, Undos.Step>(each: { id, guild in
        try await Undos(guild.services.database).nextStep(of: id)
    })

    mutating func plan(_ operation: UndoOperation, _ request: GuildRequest) throws(APIError) -> GuildPlan {
        // Also for somebody who has left, so that their undo ends.
        if operation == .step { return try undoNextItem(request) }
        if operation == .rejoin { return try rejoin(request) }
        guard try actor(of: request).isOwner else { throw .missingPermissions }
        // The actor counts a preview after this check.
        return operation == .start ? try startUndo(request) : GuildPlan(reply: .nothing)
    }

    private func startUndo(_ request: GuildRequest) throws(APIError) -> GuildPlan {
        let selection = try UndoSelection(json: request.body, needsUntil: true)
        if let running = try request.lookups.find(Self.undoSteps, id)?.undo {
            guard running.selection.json == selection.json, running.ownerID == request.callerID else {
                throw .undoIsRunning
            }
            return GuildPlan(reply: CommandReply(status: 202, body: running.json.encoded()))
        }
        guard let items = try request.lookups.find(Self.undoScopes, selection)?.items else { throw .unknownAuditEntry }
        let written = try WrittenMessages.find(selection, request)
        let entryIDs = (written == nil ? [] : [[]]) + items.map { $0.entries.map(\.id) }
        var undo = Undo(
            id: try request.mint(), guildID: id, ownerID: request.callerID, selection: selection, total: entryIDs.count)
        if written != nil { undo.advance(with: .undone) }
        var changes = [
            UndoChange.started(
                undo, reason: request.reason, items: entryIDs, written: written?.json(withChanges: false))
        ]
        if let ceiling = ceiling(for: items, undoID: undo.id) {
            // Visitors have no ceiling, and a post might be in a published forum between two items.
            changes.append(.ceilingSet(ceiling, hidesPages: items.contains(where: \.movesThread)))
        }
        var plan = GuildPlan(
            changes: changes.map { .subject($0) }, reply: CommandReply(status: 202, body: undo.json.encoded()))
        written?.remove(by: undo, in: &plan, request)
        return plan
    }

    /// The item, its marks and the undo's progress are one transaction. So a step that comes again finds another position, and does nothing.
    private mutating func undoNextItem(_ request: GuildRequest) throws(APIError) -> GuildPlan {
        guard let step = try request.lookups.find(Self.undoSteps, id), step.undo.ownerID == request.callerID,
            request.body["id"]?.snowflakeValue == step.undo.id, request.body["position"]?.intValue == step.undo.finished
        else { return GuildPlan(reply: .nothing) }
        var undo = step.undo
        guard undo.finished < undo.total else {
            undo.status = .finished
            return GuildPlan(changes: step.restoresMessages ? [] : [.subject(UndoChange.ended(undo))], reply: .nothing)
        }
        // Under a ceiling it goes on for the new owner, because what it has done so far may have opened a channel.
        guard undo.ownerID == guild.ownerID || ceiling != nil else {
            undo.status = .cancelled
            return GuildPlan(
                changes: [.subject(UndoChange.ended(undo))], reply: .nothing, restoresMessages: step.restoresMessages)
        }
        var command = request.command
        command.caller = Caller(userID: guild.ownerID, isBot: false)
        let item = UndoItem.items(of: step.entries).first ?? .expired(in: id)
        var (plan, result) = (GuildPlan(reply: .nothing), UndoResult(item))
        if undoneAccess == nil { undoneAccess = try request.lookups.find(UndoneAccess.lookup, undo.selection) }
        if let failure = request.body["error"], let message = failure["message"]?.stringValue {
            result.error = APIError(status: 400, code: failure["code"]?.intValue ?? 0, message: message)
        } else {
            var planning = request.planning
            planning.keepsPublications = ceiling != nil
            let planner = try UndoPlanner(item, GuildRequest(command, planning), self)
            (plan, result) = (planner.plan, planner.result)
            try finish(&plan, GuildRequest(planner.command, planning), undoID: undo.id)
        }
        undo.advance(with: result.outcome)
        if undo.status != .running {
            let closed = try liftCeiling(after: &plan, GuildRequest(command, request.planning))
            if !closed.isEmpty { result.remarks.append(UndoResult.remark(staysClosed: closed)) }
            plan.restoresMessages = step.restoresMessages || plan.changes.contains(where: \.marksMessagesAsRestoring)
            // One more step ends it, when they are back.
            if plan.restoresMessages { undo.status = .running }
        }
        let marked = result.isSettled ? item.entries.map(\.id) : []
        plan.changes.append(
            .subject(UndoChange.advanced(undo, result.outcome, result.json(withChanges: false), undone: marked)))
        return plan
    }
}

enum UndoChange: SubjectChange {
    /// - Parameter written: the result of its first item, if that removes what the account wrote.
    case started(Undo, reason: String?, items: [[Snowflake]], written: JSON?)
    /// It follows `started`, and `LiftedCeiling` ends it.
    case ceilingSet(PermissionCeiling, hidesPages: Bool)
    /// An item has ended, with this result.
    case advanced(Undo, UndoOutcome, JSON, undone: [Snowflake])
    /// It is cancelled, or the messages that it waited for are back.
    case ended(Undo)
    /// A channel is restored with another retention than the one that is stored.
    case retentionReset(ChannelID, Retention?)

    /// The owner hears of the progress after so many items.
    private static let itemsPerEvent = 25

    func statements(_ state: GuildState) -> [Statement] {
        switch self {
        case .started(let undo, let reason, let items, let written):
            [.insertUndo(undo, reason: reason, items: items)]
                + (written.map { [.insertUndoResult($0, .undone, of: undo)] } ?? [])
        case .ceilingSet(let ceiling, let hidesPages):
            [.setCeiling(ceiling, hidingPages: hidesPages, guildID: state.id)]
        case .advanced(let undo, let outcome, let result, let undone):
            [.updateUndo(undo), .insertUndoResult(result, outcome, of: undo), .markUndone(undone, by: undo)]
        case .ended(let undo): [.updateUndo(undo)]
        case .retentionReset(let id, let retention): Retentions.set(retention, in: id, of: state.id)
        }
    }

    /// The item's own changes have the entries.
    func deeds(of operation: GuildOperation, _ state: GuildState) -> [Deed] { [] }

    func apply(at now: Timestamp, listens: (UserID) -> Bool, _ state: inout GuildState) -> [GuildEvent] {
        switch self {
        case .retentionReset: return []
        case .ceilingSet(let ceiling, _):
            state.setCeiling(ceiling)
            return []
        case .started(let undo, _, _, _), .advanced(let undo, _, _, _), .ended(let undo):
            if undo.status != .running { state.undoneAccess = nil }
            if case .advanced = self, undo.finished < undo.total, !undo.finished.isMultiple(of: Self.itemsPerEvent) {
                return []
            }
            return [GuildEvent(.guildUndoUpdate, body: undo.json.encoded(), audience: .users([state.guild.ownerID]))]
        }
    }
}
