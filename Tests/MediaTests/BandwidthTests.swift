import FluxFuzzing
import Testing

@testable import FluxMedia

/// The estimator and the choice of layers on a simulated line, with a busy camera and sound that never pauses.
@Suite struct BandwidthTests {
    private struct Simulation {
        var lossPercent = 0
        /// How much the line can queue.
        var queue = 400_000
        var layers = [(180, [165_000, 100_000, 70_000]), (360, [540_000, 330_000, 220_000]), (720, [4_000_000])]
        var estimator = BandwidthEstimator()
        private var (log, random) = (ArrivalLog(), FuzzGenerator(seed: 1))
        private var travelling: [(sequence: UInt16, arrival: Int)] = []
        private var (now, busyUntil) = (0, 0)
        private var step: LayerChoice.Step?

        /// The layer in each tick of 50 ms.
        mutating func run(seconds: Int, capacity: Int) -> [Int?] {
            (0..<20 * seconds).map { tick in
                now += 50_000
                send(bytes: 570, isSound: true, capacity: capacity)
                send(bytes: step.map { layers[$0.layer].1[$0.dropped] / 160 } ?? 0, capacity: capacity)
                send(bytes: estimator.padding(at: now), capacity: capacity)
                while let next = travelling.first, next.arrival + 50_000 <= now {
                    log.note(travelling.removeFirst().sequence, of: 1, at: next.arrival)
                }
                let former = estimator.estimate
                if let feedback = log.feedback() { estimator.take(feedback, at: now) }
                if tick % 5 == 0 || estimator.estimate < former {
                    let choice = LayerChoice(
                        [.init(layers: layers, shownHeight: 720, current: step)], bandwidth: estimator.forVideo,
                        isLimit: estimator.isLimited(at: now))
                    step = choice.steps[0]
                    estimator.review(wanted: choice.wanted, isStarved: choice.isStarved, at: now)
                }
                return step?.layer
            }
        }

        private mutating func send(bytes: Int, isSound: Bool = false, capacity: Int) {
            for start in stride(from: 0, to: bytes, by: 600) {
                let size = min(600, bytes - start)
                if busyUntil < now + queue, random.below(100) >= lossPercent {
                    busyUntil = max(busyUntil, now) + size * 8_000_000 / capacity
                    if !isSound { travelling.append((estimator.upcoming, busyUntil + 50_000)) }
                }
                if isSound {
                    estimator.didSend(soundBytes: size, at: now)
                } else {
                    estimator.didSend(bytes: size, at: now)
                }
            }
        }
    }

    @Test(arguments: [0, 5]) func theEstimateFollowsTheLine(lossPercent: Int) {
        var line = Simulation()
        line.lossPercent = lossPercent
        for capacity in [3_000_000, 300_000, 1_500_000] {
            _ = line.run(seconds: 30, capacity: capacity)
            for _ in 0..<5 {
                _ = line.run(seconds: 1, capacity: capacity)
                #expect((capacity * 6 / 10...capacity).contains(line.estimator.estimate))
            }
        }
    }

    @Test(arguments: [0, 5], [60_000, 400_000, 2_000_000])
    func aNarrowLineKeepsTheSmallLayerAndAWideOneGetsTheLargeOneBack(lossPercent: Int, queue: Int) {
        var line = Simulation()
        (line.lossPercent, line.queue) = (lossPercent, queue)
        line.layers.removeLast()
        _ = line.run(seconds: 10, capacity: 50_000_000)
        for seconds in [5, 60] {
            let narrow = line.run(seconds: seconds, capacity: 320_000)
            #expect(!narrow.contains(nil) && narrow[30...].allSatisfy { $0 == 0 })
            #expect(line.run(seconds: 12, capacity: 50_000_000)[180...].allSatisfy { $0 == 1 })
        }
    }

    @Test func aPausedVideoReturnsSoonAfterItsLine() {
        var line = Simulation()
        _ = line.run(seconds: 10, capacity: 50_000_000)
        #expect(line.run(seconds: 40, capacity: 120_000).suffix(200).allSatisfy { $0 == nil })
        #expect(line.run(seconds: 5, capacity: 50_000_000)[80...].allSatisfy { $0 != nil })
    }
}
