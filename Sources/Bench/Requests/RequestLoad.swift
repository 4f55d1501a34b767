import FluxCore
import NIOCore

/// REST requests in a closed loop: each of several clients makes its next request when the last is answered.
struct RequestLoad: Sendable {
    /// How many requests are in flight at a time.
    var concurrency: Int
    /// Seconds that a client waits between two requests.
    var pause = 0.0
    /// Makes a request from a random number.
    var make: @Sendable (LoadLoop, Int) -> RESTRequest

    /// Runs for so long. A request that fails is a violation.
    func run(on run: LoadRun, seconds: Double) async throws -> Latency {
        let end = Clock.now + UInt64(seconds * 1e9)
        let parts = try await run.onEach { loop, number in
            let clients = Clients(self, on: loop, until: end)
            return clients.start(stride(from: number, to: concurrency, by: run.settings.loops).underestimatedCount)
        }
        var sum = Latency()
        for part in parts { sum.add(try await part.get()) }
        return sum
    }

    /// The clients of one loop.
    private final class Clients {
        private let load: RequestLoad
        private let loop: LoadLoop
        private let end: UInt64
        private let done: EventLoopPromise<Latency>
        private var latency = Latency()
        private var running = 0

        init(_ load: RequestLoad, on loop: LoadLoop, until end: UInt64) {
            (self.load, self.loop, self.end) = (load, loop, end)
            done = loop.eventLoop.makePromise()
        }

        func start(_ count: Int) -> EventLoopFuture<Latency> {
            running = count
            if count == 0 { done.succeed(latency) }
            for _ in 0..<count { next() }
            return done.futureResult
        }

        private func next() {
            let start = Clock.now
            guard start < end else {
                running -= 1
                if running == 0 { done.succeed(latency) }
                return
            }
            let request = load.make(loop, Int(loop.random.next() >> 1))
            loop.rest.send(request, to: loop.nextTarget()).assumeIsolated().whenComplete { [self] result in
                var pause = load.pause
                if let answer = try? result.get(), answer.status < 300 {
                    latency.record(Clock.now - start)
                    loop.counters.requests += 1
                } else {
                    loop.counters.failures += 1
                    loop.violations.note(.refused, "\(request.path): \((try? result.get())?.summary ?? "no answer")")
                    pause += 0.1
                }
                loop.eventLoop.assumeIsolated().scheduleTask(in: .nanoseconds(Int64(pause * 1e9))) { self.next() }
            }
        }
    }

    /// Runs as the whole of a command, without sessions.
    func measure(_ name: String, _ options: LoadOptions) async throws {
        var settings = try options.settings()
        (settings.restWidth, settings.route) = (concurrency, .rest)
        let plan = LoadPlan(
            title: "\(concurrency) requests at a time", people: [], channels: ChannelTable([]), senders: [])
        try await LoadCommand.run(name, options, plan, settings, seconds: options.duration) { run, report in
            _ = try await self.run(on: run, seconds: options.warmUp)
            let first = ProcessorSample.take(report.servers)
            let latency = try await self.run(on: run, seconds: options.duration)
            let last = ProcessorSample.take(report.servers)
            report.note(requests: latency, in: last.seconds(since: first))
            report.note("cpu_us_per_request", last.serverSeconds(since: first).map { $0 * 1e6 / Double(latency.count) })
        }
    }
}

extension LoadReport {
    mutating func note(requests latency: Latency, in seconds: Double) {
        requests = latency
        note("requests_per_second", Double(latency.count) / seconds)
        note("request_p50_ms", latency.milliseconds(50))
        note("request_p99_ms", latency.milliseconds(99))
    }
}

extension LoadRun {
    /// Lends a run without sessions, for the requests that prepare a load.
    static func preparing<Value>(_ settings: LoadSettings, _ body: (LoadRun) async throws -> Value) async throws
        -> Value
    {
        let run = try await make(settings, channels: ChannelTable([]), people: [])
        do {
            let value = try await body(run)
            await run.stop()
            return value
        } catch {
            await run.stop()
            throw error
        }
    }

    /// The JSON of an answer that has to be a success.
    func require(_ request: RESTRequest) async throws -> JSON {
        let answer = try await self.request(request, within: 5)
        guard answer.status < 300 else { throw RunFailure("\(request.path): \(answer.summary)") }
        return answer.json
    }
}

extension Person {
    /// A request about their first channel: a POST if it has a body.
    func request(_ path: String, _ body: JSON? = nil) -> RESTRequest {
        RESTRequest(
            method: body == nil ? .GET : .POST, path: "/api/v10/channels/\(channels.first ?? 0)/\(path)", token: token,
            body: body?.encoded())
    }
}
