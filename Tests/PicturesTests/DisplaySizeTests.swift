import FluxFuzzing
import Testing

@testable import FluxPictures

@Suite struct DisplaySizeTests {
    private static func numbers(_ values: Int..., width: Int = 4) -> [UInt8] {
        values.flatMap { value in (0..<width).reversed().map { UInt8(truncatingIfNeeded: value >> (8 * $0)) } }
    }

    private static func box(_ kind: String, _ parts: [UInt8]...) -> [UInt8] {
        numbers(parts.joined().count + 8) + kind.utf8 + parts.joined()
    }

    private static func track(_ kind: String, version: Int = 0, matrix: (Int, Int) = (1 << 16, 0)) -> [UInt8] {
        let header = box(
            "tkhd", numbers(version << 24), [UInt8](repeating: 0, count: version == 0 ? 36 : 48),
            numbers(matrix.0, matrix.1, 0, 0, 0, 0, 0, 0, 0, 320 << 16, 240 << 16))
        return box("trak", header, box("mdia", box("hdlr", numbers(0, 0), Array(kind.utf8))))
    }

    private static func film(_ tracks: [UInt8]...) -> [UInt8] {
        box("ftyp", Array("isom".utf8)) + box("moov", Array(tracks.joined()))
    }

    /// Item 1 is a tile. Item 2, the picture, has the given properties.
    private static func photo(_ used: [UInt8]) -> [UInt8] {
        let properties = box(
            "ipco", box("ispe", numbers(0, 512, 512)), box("ispe", numbers(0, 4_032, 3_024)),
            box("clap", numbers(8_000, 2, 3_000, 1)), box("irot", [3]))
        let table = box("ipma", numbers(0, 2), [0, 1, 1, 1], [0, 2, UInt8(used.count)], used)
        return box("ftyp", Array("mif1\0\0\0\0heic".utf8))
            + box("meta", numbers(0), box("pitm", numbers(0), [0, 2]), box("iprp", properties, table))
    }

    /// A segment of unknown length with padding, a track of sound, and one of video.
    private static let webM: [UInt8] =
        [0x1A, 0x45, 0xDF, 0xA3, 0x80, 0x18, 0x53, 0x80, 0x67, 0xFF, 0xEC, 0x82, 0xB0, 0x81]
        + [0x16, 0x54, 0xAE, 0x6B, 0x90, 0xAE, 0x83, 0x83, 0x81, 2]
        + [0xAE, 0x89, 0xE0, 0x87, 0xB0, 0x82, 1, 0x40, 0xBA, 0x81, 240]

    private static func size(_ bytes: [UInt8]) throws -> [Int]? {
        try DisplaySize(size: bytes.count) { Array(bytes[$0]) }.map { [$0.width, $0.height] }
    }

    @Test func aVideoHasTheSizeOfItsFirstPictureTrack() throws {
        #expect(try Self.size(Self.film(Self.track("soun"), Self.track("vide"))) == [320, 240])
        #expect(try Self.size(Self.film(Self.track("vide", version: 1, matrix: (0, -1 << 16)))) == [240, 320])
        #expect(try Self.size(Self.film(Self.track("vide", matrix: (-1 << 16, 0)))) == [320, 240])
        #expect(try Self.size(Self.film(Self.track("soun"))) == nil)
        #expect(try Self.size(Self.webM) == [320, 240])
    }

    @Test func aPhotoIsCroppedAndTurned() throws {
        #expect(try Self.size(Self.photo([2])) == [4_032, 3_024])
        #expect(try Self.size(Self.photo([2, 0x83, 0x84])) == [3_000, 4_000])
        #expect(try Self.size(Self.photo([0, 9])) == nil)
        #expect(PictureInfo(Self.photo([2]))?.contentType == "image/heic")
        #expect(PictureInfo(Self.film(Self.track("vide"))) == nil)
    }

    @Test func anyBytesHaveASizeOrNone() async throws {
        var generator = FuzzGenerator(seed: 35)
        let seeds = [Self.film(Self.track("vide")), Self.photo([2, 0x83, 0x84]), Self.webM]
        var found = 0
        for await _ in GivingWay(0..<FuzzBudget.inputs) {
            let bytes = generator.mutate(generator.pick(seeds), alphabet: [0, 1, 0x7F, 0x80, 0xFF])
            _ = PictureInfo(bytes)
            guard let size = try Self.size(bytes) else { continue }
            found += 1
            #expect(size.allSatisfy { (1...0xFFFF).contains($0) })
        }
        #expect(found > 0)
    }
}
