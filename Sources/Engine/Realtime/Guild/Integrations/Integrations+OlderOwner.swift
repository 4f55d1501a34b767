import FluxCommands
import FluxCore
import FluxStore

extension RealtimeServices {
    /// Carries out an `IntegrationOperation` for a guild whose owner speaks wire version 4 or less, and so does not know it.
    ///
    /// The plan is made from the guild as it is stored and committed outside the guild's turn, as those versions do themselves.
    func performBesideOlderOwner(
        _ operation: IntegrationOperation, _ command: GuildCommand, on guildID: GuildID
    ) async throws(APIError) -> CommandReply {
        let stored = try await integrations(for: operation, in: guildID)
        let loaded: LoadedGuild?
        do { loaded = try await GuildLoading(database).load(guildID) } catch { throw .notCommitted }
        guard let loaded else { throw .unknownGuild }
        var state = GuildState(loaded, invites: [], bans: [])
        let (plan, entries) = try plan(command, of: &state, stored)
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

    /// An owner of wire version 6 or less knows no integrations. Libraries ask unprompted, so they get the empty list of those versions.
    func listIntegrationsBesideOlderOwner(for caller: Caller, in guildID: GuildID) async throws -> CommandReply {
        let access = try await guild(guildID).perform(GuildCommand(caller: caller, operation: .access(.none)))
        try MemberAccess(access).require(.manageGuild)
        return .ok { $0.json([]) }
    }

    private func plan(_ command: GuildCommand, of state: inout GuildState, _ stored: StoredIntegrations)
        throws(APIError) -> (GuildPlan, [AuditEntry])
    {
        var planning = GuildPlanning(now: .now()) { [identifiers] () throws(APIError) in try identifiers.next() }
        planning.integrations = stored
        let plan = try state.plan(command, planning)
        return (plan, try state.auditEntries(for: plan.changes, GuildRequest(command, planning)))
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
