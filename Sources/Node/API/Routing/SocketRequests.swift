import FluxCommands
import FluxCore
import Logging

/// Answers the requests that a change of channels makes over the gateway (protocol 10.9), because HTTP costs more than their work.
/// Each meets the rate limits of its route, and becomes the same command.
///
/// Its reads have a queue of their own, which does not shrink when sends or openings are late. Most come from memory or share a query,
/// so a refusal and the client's retries would cost more than the answer.
package final class SocketRequests: Sendable {
    private let services: Services
    private let limits: RateLimitGate
    private let admission: ReadAdmission
    private let logger: Logger

    package init(services: Services, limits: RateLimitGate, admission: ReadAdmission, logger: Logger) {
        (self.services, self.limits, self.admission, self.logger) = (services, limits, admission, logger)
    }

    /// - Throws: `APIError`.
    package func respond(to request: JSON, from caller: Caller) async throws -> CommandReply {
        do {
            guard !caller.isBot else { throw APIError.onlyPeople }
            let (channel, kind) = try Self.parse(request)
            switch kind {
            case .ack(let message):
                try await limits.admit(caller.userID, bucket: .acknowledge, major: channel.rawValue)
                return try await services.owners.perform(
                    UserCommand(
                        caller: caller, idempotencyKey: .random(in: 1 ... .max),
                        operation: .acknowledge(channel, message)))
            case .read(let operation, let options):
                try await limits.admit(caller.userID, bucket: nil, major: channel.rawValue)
                let command = ChannelCommand(
                    caller: caller, idempotencyKey: .random(in: 1 ... .max), operation: operation, body: options)
                let reply = try await admission.run(.history, channel: channel, caller: caller.userID) {
                    try await services.owners.perform(command, on: channel)
                }
                // Only HTTP can stream a page that is too large for one reply.
                guard reply.status != MessageOutline.status else { throw APIError.requestTooLarge }
                return reply
            }
        } catch {
            throw Failure.refusal(for: error, logger: logger)
        }
    }

    private enum Kind {
        case ack(MessageID)
        case read(ChannelOperation, options: JSON)
    }

    private static func parse(_ request: JSON) throws(APIError) -> (ChannelID, Kind) {
        var reader = BodyReader(request)
        let channel = reader.require("channel_id", reader.snowflake("channel_id")) ?? ChannelID(0)
        let kind: Kind
        switch request["type"]?.stringValue {
        case "ack":
            kind = .ack(reader.require("message_id", reader.snowflake("message_id")) ?? MessageID(0))
        case "messages":
            let limit = reader.integer("limit", in: 1...100).value ?? 50
            kind = .read(.history(.newest, limit: limit), options: MessageOutline.accepted)
        case "events":
            let after = reader.require("after_seq", reader.integer("after_seq", in: 0...Int.max)) ?? 0
            let epoch = reader.integer("epoch", in: 0...Int.max).value
            let newest = reader.integer("or_newest", in: 1...100).value
            kind = .read(
                .events(after: SequenceNumber(after), limit: 500, epoch: epoch.map { Epoch($0) }),
                options: newest.map { ["or_newest": JSON($0)] } ?? .null)
        default:
            throw .form(["type"], code: "BASE_TYPE_CHOICES", message: "Must be one of ack, events and messages.")
        }
        try reader.finish()
        return (channel, kind)
    }
}
