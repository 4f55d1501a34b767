import FluxCommands
import FluxCore
import FluxStore

/// Votes, voters and the end of polls. A poll is made as a message.
public struct PollFeature: Sendable {
    private let services: Services
    private let polls: Polls

    public init(services: Services, database: Database) {
        self.services = services
        polls = Polls(database)
    }

    public func register(in routes: RouteTable) {
        let path = "/channels/{channel}/polls/{message}"
        routes.add(.put, path + "/answers/@me", access: .person, limit: .reaction) { request in
            try await services.perform(
                .vote(request.id("message")), on: request.id("channel"), request, body: request.json())
        }
        routes.add(.get, path + "/answers/{answer}", access: .user) { request in
            let operation = ChannelOperation.voters(
                try request.id("message"), answer: Int(clamping: try request.id("answer").rawValue),
                after: try request.query.snowflake("after"),
                limit: try request.query.integer("limit", in: 1...100) ?? 25)
            return try await services.perform(operation, on: request.id("channel"), request)
        }
        routes.add(.post, path + "/expire", access: .user, limit: .messageChange) { request in
            try await services.perform(.closePoll(request.id("message")), on: request.id("channel"), request)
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
