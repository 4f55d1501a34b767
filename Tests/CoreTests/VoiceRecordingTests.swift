import FluxCore
import FluxFuzzing
import Foundation
import Testing

@Suite struct VoiceRecordingTests {
    @Test func whatIsAcceptedCanBeDecodedAndStored() {
        var generator = FuzzGenerator(seed: 61)
        var accepted = 0
        for _ in 0..<FuzzBudget.inputs {
            let waveform = generator.mutate("AID/AA==", alphabet: "Az9+/=-_ é")
            let file: JSON = ["duration_secs": 2.5, "waveform": .string(waveform)]
            guard let recording = VoiceRecording(json: generator.oneIn(2) ? file : generator.mutate(file)) else {
                continue
            }
            accepted += 1
            #expect(Data(base64Encoded: recording.waveform)?.isEmpty == false, "\(recording.waveform)")
            var stored = JSONObject()
            recording.write(to: &stored)
            #expect((try? JSON.parse(JSON.object(stored).encoded())).flatMap(VoiceRecording.init) == recording)
        }
        #expect(accepted > 0)
    }
}
