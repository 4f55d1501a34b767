import FluxCore
import FluxFuzzing
import NIOCore
import Testing

@testable import FluxGateway

@Suite struct VoiceConnectionStateTests {
    @Test func aStrangerPassesNothingAndGainsNoTime() {
        var generator = FuzzGenerator(seed: 8)
        let samples: [JSON] = [
            ["op": 3, "d": ["t": 1]], ["op": 7, "d": ["seq_ack": JSON(Int.max)]], ["op": 1, "d": [:]],
        ]
        let start = NIODeadline.uptimeNanoseconds(0)
        for _ in 0..<FuzzBudget.inputs {
            var state = VoiceConnectionState(openedAt: start)
            let sample = generator.pick(samples)
            let bytes =
                generator.oneIn(2)
                ? generator.mutate(sample).encoded()
                : generator.mutate(sample.encoded(), alphabet: Array("-039{}".utf8))
            if case .pass = state.receive(bytes, at: start + .seconds(1)) { Issue.record("passed: \(bytes)") }
            #expect(state.deadline == start + VoiceConnectionState.identifyTimeout)
            let sequence = state.payload(op: 2, .null, at: start)["seq"]?.intValue ?? 0
            #expect(sequence > 0)
        }
    }
}
