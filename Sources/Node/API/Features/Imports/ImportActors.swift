import FluxCommands
import FluxCore

/// The calls by which a later import reaches the actors of its guild: directly in a node, and by the admin port from `flux import`.
package protocol ImportActors: Sendable {
    /// - Parameter additions: `GuildAdditions.json`.
    /// - Returns: the reply of `ImportOperation.add`.
    func add(_ additions: JSON, to guild: GuildID) async throws -> JSON
    /// `HistoryOperation.announce`. A channel that is gone is no error.
    func announceHistory(upTo id: MessageID, in channel: ChannelID) async throws
}

extension Services: ImportActors {
    package func add(_ additions: JSON, to guild: GuildID) async throws -> JSON {
        let command = GuildCommand(
            caller: .nobody, idempotencyKey: .random(in: 1 ... .max), operation: .imports(.add), body: additions)
        return try JSON.parse(await owners.perform(command, on: guild).body)
    }

    package func announceHistory(upTo id: MessageID, in channel: ChannelID) async throws {
        do {
            _ = try await owners.perform(
                ChannelCommand(caller: .nobody, operation: .imports(.announce, id)), on: channel)
        } catch let error as APIError where error == .unknownChannel {}
    }

    /// Only the admin port serves these.
    @RouteBuilder var importRoutes: [Route] {
        Route(.post, "/admin/imports/guilds/{guild}", "Add imported parts", access: .anyone, response: .object) {
            request in
            .json(try await add(request.json(), to: request.id("guild")))
        }
        Route(
            .post, "/admin/imports/channels/{channel}/{message}", "Announce imported history", access: .anyone,
            response: .object
        ) { request in
            try await announceHistory(upTo: request.id("message"), in: request.id("channel"))
            return .json([:] as JSON)
        }
    }
}
