import CPluginWorker
import FluxCore
import NIOConcurrencyHelpers
import NIOCore

/// Runs one plugin's handlers in a confined process, which starts on need and ends when it is idle.
///
/// The worst that a handler can do is fail. Its calls are well-formed JSON of bounded size, and otherwise not to be trusted.
package final class PluginWorker: Sendable {
    /// A task that runs here reaches the process without a thread hop.
    package let eventLoop: any EventLoop
    let process: NIOLoopBoundBox<WorkerProcess?>
    private let files: [String: String]
    private let callLimit: Int
    private let state = NIOLockedValueBox((lastHandler: UInt64(0), isStopped: false))

    /// - Parameter callLimit: how many calls one handler may make.
    package init(files: [String: String], on group: any EventLoopGroup, callLimit: Int = 1000) {
        eventLoop = group.next()
        process = .makeEmptyBox(eventLoop: eventLoop)
        self.files = files
        self.callLimit = callLimit
    }

    /// Compiles every Lua file, and runs the top level of main.lua, which may handle only the manifest's events.
    package static func check(_ files: [String: String], on group: any EventLoopGroup) async throws(PluginProblem) {
        let declared = (try? PluginCode(files: files)).map { code in
            let names = code.manifest.eventNames + ["CONFIGURE", "INTERACTION_CREATE"]
            return JSON.object(JSONObject(names.map { .init(key: $0, value: true) }))
        }
        let worker = PluginWorker(files: files, on: group)
        defer { worker.stop() }
        let context = PluginContext(guildID: Snowflake(1), botID: Snowflake(1), revision: 0, settings: [:])
        do {
            try await worker.run("CHECK", (declared ?? .null).encoded(), in: context) { _, _ in .success(nil) }
        } catch {
            let parts = error.message.split(separator: ":", maxSplits: 2).map(String.init)
            guard parts.count == 3, files[parts[0]] != nil, let line = Int(parts[1]) else {
                throw PluginProblem(file: "main.lua", line: nil, message: error.message)
            }
            throw PluginProblem(file: parts[0], line: line, message: String(parts[2].drop { $0 == " " }))
        }
    }

    /// Runs the handler of an event, whose body is JSON, and lets `call` answer its calls. Cancelling the task ends it at a call.
    package func run(
        _ event: String, _ body: [UInt8], in context: PluginContext, isolation: isolated (any Actor)? = #isolation,
        call: (String, JSON) async -> Result<JSON, CallFailure>
    ) async throws(HandlerFailure) {
        let handler = state.withLockedValue {
            $0.lastHandler += 1
            return $0.lastHandler
        }
        var frame = WorkerFrame(FLUX_PLUGIN_EVENT, handler: handler, name: event, body: body)
        (frame.header.guild, frame.header.bot) = (context.guildID.rawValue, context.botID.rawValue)
        frame.header.revision = Int64(context.revision)
        var callsLeft = callLimit
        do throws(HandlerFailure) {
            while let request = try await nextCall(after: frame) {
                // A new state begins by asking for its context.
                if request.name == "context", frame.header.kind == FLUX_PLUGIN_EVENT {
                    frame = Self.answer(.success(context.json), to: handler)
                    continue
                }
                guard callsLeft > 0 else {
                    throw HandlerFailure(kind: .limit, message: "the handler made more than \(callLimit) calls")
                }
                callsLeft -= 1
                if let arguments = try? JSON.parse(input: request.body, limits: .request) {
                    frame = Self.answer(await call(request.name, arguments), to: handler)
                } else {
                    let failure = CallFailure("the value has too many parts, or characters that Flux does not accept")
                    frame = Self.answer(.failure(failure), to: handler)
                }
            }
        } catch {
            send(WorkerFrame(FLUX_PLUGIN_CANCEL, handler: handler))
            throw error
        }
    }

    /// Drops a guild's Lua state with all that its variables hold. A handler that is running finishes first.
    package func forget(_ guildID: Snowflake) {
        var frame = WorkerFrame(FLUX_PLUGIN_FORGET)
        frame.header.guild = guildID.rawValue
        send(frame)
    }

    /// Ends the process, and interrupts all running and later handlers.
    package func stop() {
        state.withLockedValue { $0.isStopped = true }
        onLoop { self.process.value?.end("the plugin was stopped") }
    }

    private static func answer(_ result: Result<JSON, CallFailure>, to handler: UInt64) -> WorkerFrame {
        switch result {
        case .success(let value): WorkerFrame(FLUX_PLUGIN_RESULT, handler: handler, body: value.encoded())
        case .failure(let error):
            WorkerFrame(FLUX_PLUGIN_CALL_FAILED, handler: handler, body: Array(error.message.utf8))
        }
    }

    /// Starts or resumes a handler. Nil once it has returned.
    private func nextCall(
        after frame: WorkerFrame, isolation: isolated (any Actor)? = #isolation
    ) async throws(HandlerFailure) -> WorkerFrame? {
        guard !Task.isCancelled else { throw .interrupted("the handler was cancelled") }
        guard frame.size <= FLUX_PLUGIN_INPUT_LIMIT else {
            let limit = FLUX_PLUGIN_INPUT_LIMIT >> 20
            throw HandlerFailure(kind: .limit, message: "an event or a response has more than \(limit) MiB")
        }
        let answer = try await withCheckedContinuation { (waiter: WorkerProcess.Waiter) in
            onLoop {
                do throws(HandlerFailure) {
                    try self.runningProcess().send(frame, answering: waiter)
                } catch {
                    waiter.resume(returning: .failure(error))
                }
            }
        }.get()
        switch answer.header.kind {
        case FLUX_PLUGIN_DONE: return nil
        case FLUX_PLUGIN_CALL where Task.isCancelled: throw .interrupted("the handler was cancelled")
        case FLUX_PLUGIN_CALL: return answer
        case FLUX_PLUGIN_INTERRUPTED: throw .interrupted(answer.message)
        case FLUX_PLUGIN_OVER_LIMIT: throw HandlerFailure(kind: .limit, message: answer.message)
        default: throw HandlerFailure(kind: .error, message: answer.message)
        }
    }

    private func runningProcess() throws(HandlerFailure) -> WorkerProcess {
        guard !state.withLockedValue({ $0.isStopped }) else { throw .interrupted("the plugin was stopped") }
        if let running = process.value, !running.hasEnded { return running }
        guard let started = WorkerProcess(files: files, on: eventLoop) else {
            throw .interrupted("the plugin's process cannot be started")
        }
        process.value = started
        return started
    }

    private func send(_ frame: WorkerFrame) { onLoop { self.process.value?.send(frame) } }

    private func onLoop(_ work: @escaping @Sendable () -> Void) {
        if eventLoop.inEventLoop { work() } else { eventLoop.execute(work) }
    }
}
