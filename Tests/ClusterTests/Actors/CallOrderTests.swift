import FluxCore
import FluxFuzzing
import NIOConcurrencyHelpers
import Testing

@testable import FluxCluster

/// Calls whose order counts: the owners of their actor take them in the order in which they were made, whoever owns it.
@Suite(.timeLimit(.minutes(5))) struct CallOrderTests {
    /// The actor's stored state, kept as Postgres would: each value once, and only from the owner of the newest epoch.
    private final class Store: Sendable {
        private struct State {
            var epoch: Epoch = 1
            var values: [Int] = []
            var isDeaf = false
            var unheard: [Responder<Int>] = []
        }

        private let state = NIOLockedValueBox(State())

        var values: [Int] { state.withLockedValue(\.values) }
        var unheardCount: Int { state.withLockedValue(\.unheard.count) }

        /// The slot is another owner's.
        func pass(to epoch: Epoch) { state.withLockedValue { $0.epoch = epoch } }

        /// Sets whether incoming values are lost on the way.
        func lose(_ isDeaf: Bool) { state.withLockedValue { $0.isDeaf = isDeaf } }

        func take(_ value: Int, from epoch: Epoch, _ respond: Responder<Int>) {
            let isStored: Bool? = state.withLockedValue { state in
                if state.isDeaf {
                    state.unheard.append(respond)
                    return nil
                }
                guard epoch == state.epoch else { return false }
                if !state.values.contains(value) { state.values.append(value) }
                return true
            }
            guard let isStored else { return }
            if isStored { respond(value) } else { respond.fail(SlotLoss.inFlight) }
        }
    }

    private static let store = ActorCall<Counter, Int, Int>(number: 13, isIdempotent: true, keepsOrder: true)
    private let address = ActorAddress.counter(1)
    private let stored = Store()
    private let answers = NIOLockedValueBox<[Int]>([])
    private let failures = NIOLockedValueBox<[CallError]>([])

    private func run(nodes: Int, _ body: (TestCluster) async throws -> Void) async throws {
        try await TestCluster.run(nodes: nodes) { cluster in
            for node in cluster.nodes {
                node.system.register(Self.store) { [stored] counter, value, respond in
                    stored.take(value, from: counter.epoch, respond)
                }
            }
            try await body(cluster)
        }
    }

    /// Makes the calls from one loop, none of which waits for another, after something else on that loop.
    private func call(_ values: Range<Int>, from node: TestNode, after work: @escaping @Sendable () -> Void = {}) {
        let (address, answers, failures) = (address, answers, failures)
        node.mesh.post(to: 0) {
            work()
            for value in values {
                node.system.invoke(Self.store, on: address, value, deadline: .minutes(5)) { result in
                    switch result {
                    case .success(let value): answers.withLockedValue { $0.append(value) }
                    case .failure(let error): failures.withLockedValue { $0.append(error) }
                    }
                }
            }
        }
    }

    private func waitForAnswers(_ count: Int) async throws {
        try await eventually("they are answered") { answers.withLockedValue(\.count) >= count }
        let failures = failures.withLockedValue { $0 }
        #expect(failures.isEmpty)
        let values = stored.values
        #expect(values.count == count)
        let disorder = zip(values, values.dropFirst()).first { $0 > $1 }
        #expect(disorder == nil)
    }

    @Test func whatAFormerOwnerDidNotAnswerComesBeforeWhatTheNextOneIsAsked() async throws {
        try await run(nodes: 3) { cluster in
            let (paused, edge, next) = (cluster.nodes[0], cluster.nodes[1], cluster.nodes[2])
            paused.journal.hold()
            call(0..<50, from: edge)
            try await eventually("they are in flight") { paused.journal.activations == 1 }
            let epoch = try #require(await next.acquire([address.slot])[address.slot])
            stored.pass(to: epoch)
            edge.system.learn(address.slot, node: next.id, epoch: epoch)
            call(50..<100, from: edge)
            try await eventually("the next owner is asked") { next.journal.activations == 1 }
            paused.journal.release()
            try await waitForAnswers(100)
        }
    }

    @Test func whatWasLostWithALinkComesBeforeWhatGoesOverTheNextOne() async throws {
        try await run(nodes: 2) { cluster in
            let (owner, edge) = (cluster.nodes[0], cluster.nodes[1])
            call(0..<10, from: edge)
            try await waitForAnswers(10)
            stored.lose(true)
            call(10..<20, from: edge)
            try await eventually("they are lost") { stored.unheardCount == 10 }
            stored.lose(false)
            // The link is there again before the loop has heard that it was lost.
            call(20..<30, from: edge) { edge.system.linkLost(to: owner.id) }
            try await waitForAnswers(30)
        }
    }

    /// Slots change hands, who learns of it when is drawn, and links break, while calls are made without waiting for answers.
    @Test(arguments: FuzzBudget.seeds(12, full: 500)) func whateverBecomesOfTheSlotTheOrderStays(seed: UInt64)
        async throws
    {
        var random = SeededGenerator(seed: seed)
        try await run(nodes: 3) { cluster in
            let edge = cluster.nodes[1]
            var (owner, epoch, next) = (cluster.nodes[0], Epoch(1), 0)
            func callSome() {
                let count = Int.random(in: 0...4, using: &random)
                call(next..<next + count, from: edge)
                next += count
            }
            for _ in 0..<40 {
                callSome()
                if Int.random(in: 0..<4, using: &random) == 0 {
                    let other = cluster.nodes[[0, 2].randomElement(using: &random) ?? 0]
                    try await cluster.cut(edge.id, other.id)
                    callSome()
                    try await cluster.heal(edge.id, other.id)
                    callSome()
                }
                let (former, slot) = (owner, address.slot)
                guard let taker = cluster.nodes.filter({ $0.id != former.id }).randomElement(using: &random) else {
                    continue
                }
                epoch += 1
                let taken = epoch
                // The lease is what counts; nobody is told at the same moment.
                stored.pass(to: taken)
                let news: [() -> Void] = [
                    { taker.system.takeUp([slot: taken]) },
                    { former.system.sendOn(slot, to: taker.id, taken) },
                    {
                        for node in cluster.nodes where node.id != taker.id {
                            node.system.learn(slot, node: taker.id, epoch: taken)
                        }
                    },
                ]
                for tell in news.shuffled(using: &random) {
                    tell()
                    callSome()
                    if Bool.random(using: &random) { try await Task.sleep(for: .microseconds(200)) }
                    callSome()
                }
                owner = taker
            }
            try await waitForAnswers(next)
        }
    }
}
