import Testing

@testable import FluxStore

/// Reads in steps: their snapshot, and what reads in one batch can do to each other.
struct ReadStepTests {
    private static let divide = PreparedQuery("steps.divide", "SELECT 60 / $1, now()", [.int8])

    /// The quotient, and when its transaction began.
    private static func dividing(by number: Int, steps: Int) -> ReadStep<[Int64]> {
        .run([Statement(divide, [.int(number)])], isLast: steps == 1) { rows throws(StoreError) in
            steps > 1
                ? dividing(by: number, steps: steps - 1)
                : .done([try rows[0][0].int(0), try rows[0][0].timestamp(1).microseconds])
        }
    }

    @Test(arguments: [[1, 2, 3, 4], [1, 0, 3, 4]])
    func waitingReadsShareATransactionButNoError(numbers: [Int]) async throws {
        try await withDatabase(connections: 1) { database in
            let (stream, continuation) = AsyncStream<(Int, [Int64]?)>.makeStream()
            // While its only connection is in this transaction, the reads have to wait.
            try await database.transaction { _ throws(StoreError) in
                for number in numbers {
                    database.read(Self.dividing(by: number, steps: 1 + number % 3)) {
                        continuation.yield((number, try? $0.get()))
                    }
                }
            }
            var transactions: Set<Int64> = []
            for await (number, answer) in stream.prefix(numbers.count) {
                #expect(answer?[0] == (number == 0 ? nil : Int64(60 / number)))
                if let answer { transactions.insert(answer[1]) }
            }
            #expect(transactions.count == (numbers.contains(0) ? 3 : 1))
        }
    }

    @Test func stepsSeeOneSnapshotAndLeaveNoTransaction() async throws {
        try await withDatabase(connections: 1) { database in
            let level = Statement(PreparedQuery("steps.level", "SELECT current_setting('transaction_isolation')"))
            let read = ReadStep<String>.run([], isLast: false) { _ throws(StoreError) in
                .run([level], isLast: false) { rows throws(StoreError) in .done(try rows[0][0].text(0)) }
            }
            let during: String = try await Database.answer { database.read(read, completion: $0) }
            let afterwards = try await database.run(level)[0].text(0)
            #expect(during == "repeatable read" && afterwards == "read committed")
        }
    }

    @Test func aBatchLeavesACallForEachWokenWorker() {
        var state = PoolState<Int>(workers: 2, waitingLimit: 9, shortestBackoff: .zero, longestBackoff: .zero)
        for worker in 0..<2 { state.connected(worker: worker) }
        for job in [1, 2, 3, -4, 5] { _ = state.submit(job, deadline: .seconds(1), reusesPlans: true) }
        _ = state.step(worker: 1, at: .zero)
        #expect(state.takeBatch(upTo: 1) { $0 > 0 } == [2])
        #expect(state.takeBatch(upTo: 9) { $0 > 0 } == [3])
        #expect(state.takeBatch(upTo: 9) { _ in true } == [-4])
        #expect(state.waitingCount == 1)
    }
}
