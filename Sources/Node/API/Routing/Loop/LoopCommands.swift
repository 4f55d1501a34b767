import FluxCommands
import FluxCore
import FluxSecurity
import NIOCore

/// `Owners` for callers without a task. A completion runs once, on any thread.
package protocol LoopOwners: Sendable {
    typealias Completion = @Sendable (Result<CommandReply, APIError>) -> Void

    func perform(_ command: ChannelCommand, on channel: ChannelID, then completion: @escaping Completion)
    func perform(_ command: UserCommand, then completion: @escaping Completion)
}

/// Takes a request from a connection's loop through the rate limits and the queue of reads to its owner, and back. HTTP and the
/// gateway's requests share it.
package final class LoopCommands: Sendable {
    enum Target {
        case channel(ChannelOperation, ChannelID)
        case user(UserOperation)
    }

    struct Request {
        let target: Target
        let body: JSON
        let credential: Credential
        let bucket: RateLimitBucket?
        /// The channel that the bucket is counted for.
        let channel: ChannelID
        /// Nil for what does not wait in the queue of reads.
        let priority: ReadPriority?
    }

    /// The result is a 429 if the admission has a refusal.
    typealias Completion = @Sendable (Result<CommandReply, APIError>, RateLimitGate.Admission) -> Void

    private let owners: any LoopOwners
    private let limits: RateLimitGate
    private let reads: ReadAdmission

    package init(owners: any LoopOwners, limits: RateLimitGate, reads: ReadAdmission) {
        (self.owners, self.limits, self.reads) = (owners, limits, reads)
    }

    /// `completion` runs once, on `loop`, and perhaps before this returns.
    func run(_ request: Request, for trace: RequestTrace, on loop: any EventLoop, then completion: @escaping Completion)
    {
        let run = Run(request, of: self, trace: trace, loop: loop, completion: completion)
        RequestTrace.with(trace) {
            // Only a caller without a credential is counted by address.
            limits.admit(
                bucket: request.bucket, credential: request.credential, address: ClientAddress(nil),
                major: request.channel.rawValue
            ) { admission in run.onLoop { run.queue(admission) } }
        }
    }

    private final class Run: Sendable {
        private let request: Request
        private let commands: LoopCommands
        private let trace: RequestTrace
        private let loop: any EventLoop
        private let completion: Completion

        init(
            _ request: Request, of commands: LoopCommands, trace: RequestTrace, loop: any EventLoop,
            completion: @escaping Completion
        ) {
            (self.request, self.commands, self.trace) = (request, commands, trace)
            (self.loop, self.completion) = (loop, completion)
        }

        func onLoop(later: Bool = false, _ step: @escaping @Sendable () -> Void) {
            if loop.inEventLoop, !later { step() } else { loop.execute(step) }
        }

        func queue(_ admission: RateLimitGate.Admission) {
            if let refusal = admission.refusal { return completion(.failure(refusal), admission) }
            guard let priority = request.priority else { return call(admission, ticket: nil) }
            commands.reads.enter(priority, channel: request.channel, caller: request.credential.userID) {
                [self] ticket, hasWaited in
                // Otherwise reads that fail at once would start each other in one deep recursion.
                onLoop(later: hasWaited) { [self] in
                    if let ticket {
                        call(admission, ticket: ticket)
                    } else {
                        completion(.failure(.overloaded), admission)
                    }
                }
            }
        }

        private func call(_ admission: RateLimitGate.Admission, ticket: ReadAdmission.Queue.Ticket?) {
            let finish: LoopOwners.Completion = { [self] result in
                if let ticket { commands.reads.leave(ticket) }
                onLoop { [self] in completion(result, admission) }
            }
            RequestTrace.with(trace) {
                switch request.target {
                case .channel(let operation, let id): commands.owners.perform(command(operation), on: id, then: finish)
                case .user(let operation): commands.owners.perform(command(operation), then: finish)
                }
            }
        }

        private func command<Operation>(_ operation: Operation) -> Command<Operation> {
            Command(
                caller: Caller(request.credential), idempotencyKey: .newIdempotencyKey(), operation: operation,
                body: request.body)
        }
    }
}
