import FluxCommands
import FluxCore
import NIOCore

/// Answers the requests that a change of channels makes over the gateway (protocol 10.9).
/// Each meets the rate limits of its route, and becomes the same command.
///
/// Its reads have a queue of their own, which does not shrink when sends or openings are late. Most come from memory or share a query,
/// so a refusal and the client's retries would cost more than the answer.
package final class SocketRequests: Sendable {
    private let commands: LoopCommands

    package init(commands: LoopCommands) { self.commands = commands }

    /// `completion` runs once, on `loop`, and perhaps before this returns.
    package func respond(
        to request: JSON, from caller: Caller, for trace: RequestTrace, on loop: any EventLoop,
        then completion: @escaping LoopOwners.Completion
    ) {
        guard !caller.isBot else { return completion(.failure(.onlyPeople)) }
        let credential = Credential(userID: caller.userID, isBot: false)
        let command: LoopCommands.Request
        do throws(APIError) {
            command =
                switch try Self.parse(request) {
                case (let channel, .ack(let message)):
                    .init(
                        target: .user(.acknowledge(channel, message)), body: .null, credential: credential,
                        bucket: .acknowledge, channel: channel, priority: nil)
                case (let channel, .read(let operation, let options)):
                    .init(
                        target: .channel(operation, channel), body: options, credential: credential, bucket: nil,
                        channel: channel, priority: .history)
                }
        } catch {
            return completion(.failure(error))
        }
        commands.run(command, for: trace, on: loop) { result, _ in
            // Only HTTP can stream a page that is too large for one reply.
            completion(
                result.flatMap { $0.status == MessageOutline.status ? .failure(.requestTooLarge) : .success($0) })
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
