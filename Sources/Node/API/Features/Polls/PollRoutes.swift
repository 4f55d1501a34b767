import FluxCommands
import FluxCore
import FluxStore

/// Votes, voters and the end of polls. A poll is made as a message.
public struct PollRoutes: Sendable {
    private let services: Services
    private let polls: Polls

    public init(services: Services, database: Database) {
        self.services = services
        polls = Polls(database)
    }

    public func register(in routes: RouteTable) {
        let path = "/channels/{channel}/polls/{message}"
        routes.add(.put, path + "/answers/@me", access: .person, limit: .reaction) { call in
            try await services.perform(.vote(call.id("message")), on: call.id("channel"), call, body: call.json())
        }
        routes.add(.get, path + "/answers/{answer}", access: .user) { call in
            let operation = ChannelOperation.voters(
                try call.id("message"), answer: Int(clamping: try call.id("answer").rawValue),
                after: try call.query.snowflake("after"), limit: try call.query.integer("limit", in: 1...100) ?? 25)
            return try await services.perform(operation, on: call.id("channel"), call)
        }
        routes.add(.post, path + "/expire", access: .user, limit: .messageChange) { call in
            try await services.perform(.closePoll(call.id("message")), on: call.id("channel"), call)
        }
    }

    /// Closes polls whose time is over. One that fails does not hold up the others, and is due again later.
    public func closeDue() async throws {
        var failure: (any Error)?
        for (channel, message) in try await polls.takeDue() {
            do {
                _ = try await services.owners.perform(
                    ChannelCommand(caller: .nobody, operation: .closePoll(message)), on: channel)
            } catch let error as APIError where error.status == 404 || error == .notAPoll {
                try await polls.forget(message, in: channel)
            } catch {
                failure = error
            }
        }
        if let failure { throw failure }
    }
}
