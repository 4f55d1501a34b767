import FluxCommands
import FluxCore
import FluxStore

extension Integrations {
    static func fallback(
        for command: GuildCommand, on guildID: GuildID, _ services: RealtimeServices
    ) async throws -> CommandReply? {
        if case .integration = command.operation, command.operation.versionOfCluster == nil {
            return try await services.performBesideOlderOwner(command, on: guildID)
        }
        // An owner of wire version 6 or less knows no integrations, and libraries ask unprompted.
        guard command.operation == .listIntegrations else { return nil }
        try MemberAccess(await services.access(of: command.caller, in: guildID)).require(.manageGuild)
        return .ok { $0.json([]) }
    }
}

extension RealtimeServices {
    /// Carries out an `IntegrationOperation` for a guild whose owner speaks wire version 4 or less, and so does not know it.
    ///
    /// The plan is made from the guild as it is stored and committed outside the guild's turn, as those versions do themselves.
    fileprivate func performBesideOlderOwner(
        _ command: GuildCommand, on guildID: GuildID
    ) async throws(APIError) -> CommandReply {
        let loaded: LoadedGuild?
        do { loaded = try await GuildLoading(database).load(guildID) } catch { throw .notCommitted }
        guard let loaded else { throw .unknownGuild }
        var state = GuildState(loaded, invites: [], bans: [])
        var planning = GuildPlanning(now: .now()) { [identifiers] () throws(APIError) in try identifiers.next() }
        if let read = Integrations.preload(for: command, &state) {
            do { planning.preloads = [try await read(self)] } catch { throw .notCommitted }
        }
        let plan = try state.plan(command, planning)
        let entries = try state.auditEntries(for: plan.changes, GuildRequest(command, planning))
        do {
            try await database.transaction(state.statements(for: plan.changes + entries.map(GuildChange.audited)))
        } catch { throw .serviceUnavailable }
        // The change is committed, so a failure from here on must not make the caller repeat it.
        for entry in entries {
            _ = try? await guild(guildID).perform(
                GuildCommand(caller: .nobody, idempotencyKey: entry.id.rawValue, operation: .record, body: entry.json))
        }
        for event in state.apply(plan.changes, at: .now()) { try? await publish(event, in: guildID) }
        return plan.reply
    }

    private func publish(_ event: GuildEvent, in guildID: GuildID) async throws {
        let body = try JSON.parse(event.body)
        if case .viewers(let channelID) = event.audience {
            _ = try await guild(guildID).perform(
                GuildCommand(caller: .nobody, operation: .publish(event.kind, to: [], in: channelID), body: body))
        } else if let botID = event.subject {
            _ = try await user(botID).perform(
                UserCommand(caller: Caller(userID: botID, isBot: true), operation: .publish(event.kind), body: body))
        }
    }
}
