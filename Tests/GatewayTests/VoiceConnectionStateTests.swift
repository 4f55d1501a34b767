import FluxCore
import FluxFuzzing
import NIOCore
import Testing

@testable import FluxGateway

@Suite struct VoiceConnectionStateTests {
    @Test(arguments: [("/voice", 1, true), ("/voice", 0, false), ("/voice/?v=4", 1, 1)] as [(String, Int, JSON)])
    func speakingIsABooleanWithoutAVersion(uri: String, flags: Int, told: JSON) {
        let now = NIODeadline.uptimeNanoseconds(0)
        var state = VoiceConnectionState(uri: uri, openedAt: now)
        #expect(state.payload(op: 2, ["ssrc": 7], at: now)["d"] == ["ssrc": 7, "heartbeat_interval": 13_750])
        #expect(state.payload(op: 5, ["speaking": JSON(flags)], at: now)["d"] == ["speaking": told])
    }

    @Test func aStrangerPassesNothingAndGainsNoTime() {
        var generator = FuzzGenerator(seed: 8)
        let samples: [JSON] = [
            ["op": 3, "d": ["t": 1]], ["op": 7, "d": ["seq_ack": JSON(Int.max)]], ["op": 1, "d": [:]],
        ]
        let start = NIODeadline.uptimeNanoseconds(0)
        for _ in 0..<FuzzBudget.inputs {
            var state = VoiceConnectionState(uri: "/voice?v=8", openedAt: start)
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
