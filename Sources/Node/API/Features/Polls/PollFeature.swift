import FluxCommands
import FluxCore
import FluxStore

/// Votes, voters and the end of polls. A poll is made as a message.
public struct PollFeature: Feature {
    public let tag = "Messages"
    private let services: Services
    private let database: Database

    public init(services: Services, database: Database) {
        self.services = services
        self.database = database
    }

    public var jobs: [Job] {
        [Job("polls.close", due: .polls, in: database, every: .seconds(5)) { try await close($0) }]
    }

    public var routes: [Route] {
        Route(
            .put, "/channels/{channel}/polls/{message}/answers/@me", "Vote", access: .person, limit: .reaction,
            body: ["answer_ids": .list(.range(1, 10), 0, 10)], needs: .readMessageHistory, errors: [520_001, 520_006],
            notes: """
                It replaces the caller's choice, and an empty list removes it. A member who is timed out is refused.
                """
        ) { request in
            try await services.perform(
                .vote(request.id("message")), on: request.id("channel"), request, body: request.json())
        }
        Route(
            .get, "/channels/{channel}/polls/{message}/answers/{answer}", "List voters", access: .user,
            segments: ["answer": .range(1, 10)], query: .pageOfUsers, response: ["users": .list(.user)],
            needs: .readMessageHistory, errors: [520_006],
            notes: "It lists them by ascending id, 25 by default. Votes are not secret."
        ) { request in
            let operation = ChannelOperation.voters(
                try request.id("message"), answer: Int(clamping: try request.id("answer").rawValue),
                after: try request.query.snowflake("after"),
                limit: try request.query.integer("limit", in: 1...100) ?? 25)
            return try await services.perform(operation, on: request.id("channel"), request)
        }
        Route(
            .post, "/channels/{channel}/polls/{message}/expire", "End a poll", access: .user, limit: .messageChange,
            response: .message, errors: [50005, 520_006],
            notes: "Only the author may, unless they are timed out or blocked."
        ) { request in
            try await services.perform(.closePoll(request.id("message")), on: request.id("channel"), request)
        }
    }

    private func close(_ due: DueTable.Item) async throws {
        let (channel, message) = (due.keys[0], due.keys[1])
        do {
            _ = try await services.owners.perform(
                ChannelCommand(caller: .nobody, operation: .closePoll(message)), on: channel)
        } catch let error as APIError where error.status == 404 || error == .notAPoll {
            try await Polls(database).forget(message, in: channel)
        }
    }
}
