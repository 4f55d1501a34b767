import FluxFuzzing
import Testing

@testable import FluxPictures

/// The feature tests try files of real encoders.
@Suite struct SoundFileTests {
    /// A tag, and two frames of 576 samples at 24 kHz.
    private static let mp3: [UInt8] = {
        let frame: [UInt8] = [0xFF, 0xF3, 0x14, 0] + [UInt8](repeating: 0, count: 20)
        let tag: [UInt8] = Array("ID3".utf8) + [4, 0, 0, 0, 0, 0, 2, 7, 7]
        return tag + frame + frame
    }()

    private static func page(samples: Int, _ body: [UInt8]) -> [UInt8] {
        var bytes = Array("OggS".utf8) + [0, 0]
        bytes += (0..<8).map { UInt8(truncatingIfNeeded: samples >> (8 * $0)) }
        bytes += [UInt8](repeating: 0, count: 12)
        return bytes + [1, UInt8(body.count)] + body
    }

    private static let opus = [
        page(samples: 0, Array("OpusHead".utf8) + [1, 2, 100, 0]), page(samples: -1, [1]), page(samples: 24_100, [1]),
    ].flatMap(\.self)

    @Test(arguments: [(mp3, 0.048), (opus, 0.5)])
    func aDamagedFileHasALengthOrIsRefused(sample: [UInt8], seconds: Double) async {
        #expect(SoundFile(sample)?.seconds == seconds)
        var random = FuzzGenerator(seed: 1)
        let alphabet = Array(UInt8.min...UInt8.max)
        for await _ in GivingWay(0..<FuzzBudget.inputs) {
            let found = SoundFile(random.mutate(sample, alphabet: alphabet))?.seconds ?? 1
            #expect(found > 0 && found.isFinite)
        }
    }
}
