import CZlib
import FluxFuzzing
import Foundation
import Testing

@testable import FluxPictures

/// With the real worker and libvips.
@Suite(.serialized) struct ImageConverterTests {
    private static func hash(_ bytes: [UInt8]) -> String? {
        (try? ImageConverter.shared.thumbHash(of: bytes)).map { Data($0).base64EncodedString() }
    }

    /// The type, size and frames of what a request gets; nil for the original.
    private static func copy(_ bytes: [UInt8], _ variant: ImageVariant) throws -> String? {
        guard let conversion = variant.conversion(of: try #require(PictureInfo(bytes))) else { return nil }
        let copy = try ImageConverter.shared.convert(bytes, conversion)
        #expect(Data(copy).range(of: Data("Secret".utf8)) == nil)
        let info = try #require(PictureInfo(copy))
        return "\(info.contentType) \(info.width)x\(info.height)x\(info.frames)"
    }

    /// As the reference implementation has them.
    @Test func hashesAreThoseOfTheFormat() {
        let opaque = "3QUOJYh4d3eAd3d+iDiHen/F/Md8"
        for sample in [Samples.gif, Samples.interlaced, Samples.film] { #expect(Self.hash(sample) == opaque) }
        #expect(Self.hash(Samples.png) == "3QUOJQjvrHiHd4h3iId4eMo/N/dz")
        for sample in [Samples.transparent, Samples.transparentWebP] {
            #expect(Self.hash(sample) == "HgaOG4YthndwiH+OqO/4e1+m0HWVl5Y=")
        }
    }

    @Test func copiesFitTheirBoxAndStandUpright() throws {
        #expect(try Self.copy(Samples.jpeg, ImageVariant(width: 16)) == "image/jpeg 16x24x1")
        #expect(try Self.copy(Samples.png, ImageVariant(height: 12, format: .webp)) == "image/webp 8x12x1")
        #expect(try Self.copy(Samples.webP, ImageVariant(width: 24, height: 24, format: .gif)) == "image/gif 24x16x1")
        #expect(try Self.copy(Samples.transparent, ImageVariant(width: 999, format: .jpeg)) == "image/jpeg 48x32x1")
        #expect(try Self.copy(Samples.jpeg, ImageVariant(width: 32, height: 48, format: .jpeg)) == nil)
    }

    @Test(arguments: [Samples.film, Samples.animation])
    func anAnimationIsKeptWhereTheFormatCanMove(_ sample: [UInt8]) throws {
        #expect(try Self.copy(sample, ImageVariant(width: 24, format: .webp)) == "image/webp 24x16x2")
        #expect(try Self.copy(sample, ImageVariant(width: 24, format: .gif)) == "image/gif 24x16x2")
        #expect(try Self.copy(sample, ImageVariant(format: .png)) == "image/png 48x32x1")
        #expect(try Self.copy(sample, ImageVariant(keepsAnimation: false))?.hasSuffix(" 48x32x1") == true)
    }

    @Test func anAnimatedPNGIsSentAsItIs() throws {
        let moving = Self.png(side: 8, notes: PNGChunks.write("acTL", Self.number(3) + Self.number(0)))
        #expect(ImageHeader(moving)?.frames == 3)
        #expect(try Self.copy(moving, ImageVariant(width: 4, format: .webp)) == nil)
        #expect(try Self.copy(moving, ImageVariant(width: 4, keepsAnimation: false)) == "image/png 4x4x1")
    }

    @Test func aMissingLibraryIsNamed() {
        let failure = #expect(throws: ImageConverter.Failure.self) {
            try ImageConverter(library: "libabsent.so").check()
        }
        #expect(failure == .unavailable("libabsent.so: cannot open shared object file: No such file or directory"))
    }

    @Test func orientationsAreReadInBothByteOrders() {
        for orientation in Orientation.allCases { #expect(Orientation(tiff: orientation.tiff) == orientation) }
        let little: [UInt8] = [0x49, 0x49, 42, 0, 8, 0, 0, 0, 1, 0, 0x12, 1, 3, 0, 1, 0, 0, 0, 8, 0, 0, 0]
        #expect(Orientation(tiff: little) == .quarterTurnBack)
        #expect(Orientation(tiff: Array(little.dropLast(4))) == nil)
    }

    // MARK: Pictures that unpack to more than anybody has

    private static func number(_ value: Int) -> [UInt8] {
        [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: value >> $0) }
    }

    private static func packed(_ count: Int) -> [UInt8] {
        var size = compressBound(UInt(count))
        var packed = [UInt8](repeating: 0, count: Int(size))
        #expect(compress(&packed, &size, [UInt8](repeating: 0, count: count), UInt(count)) == Z_OK)
        return Array(packed.prefix(Int(size)))
    }

    /// A black PNG of one bit a pixel; `notes` go before the data.
    private static func png(side: Int, notes: [UInt8] = []) -> [UInt8] {
        [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A]
            + PNGChunks.write("IHDR", number(side) + number(side) + [1, 0, 0, 0, 0]) + notes
            + PNGChunks.write("IDAT", packed(side * (1 + (side + 7) / 8))) + PNGChunks.write("IEND", [])
    }

    @Test func bombsAreNotUnpacked() throws {
        // 50 MB out of 50 kB, and 1.6 GB once it had four bytes a pixel.
        let bomb = Self.png(side: 20_000)
        #expect(PictureInfo(bomb)?.width == 20_000)
        #expect(throws: ImageConverter.Failure.failed("it has too many pixels")) {
            try ImageConverter.shared.thumbHash(of: bomb)
        }
        // Text that unpacks to 32 MB, many times: it is removed before anything is decoded.
        let text = PNGChunks.write("zTXt", Array("a\0\0".utf8) + Self.packed(32 << 20))
        let noted = Self.png(side: 200, notes: (0..<50).flatMap { _ in text })
        let cleaned = try #require(CleanPicture(noted)).bytes(from: noted)
        #expect(cleaned.count < 1_000 && Self.hash(cleaned) != nil)
    }

    @Test func aPictureBeyondTheMemoryOrTheTimeFailsAlone() throws {
        let (large, whole) = (Self.png(side: 4_000), ImageConversion(width: 4_000, height: 4_000, format: .webp))
        let small = ImageConverter(memory: 48 << 20)
        #expect(throws: ImageConverter.Failure.self) { try small.convert(large, whole) }
        try small.check()
        small.stopWorkers(idleFor: .zero)
        // This one has enough memory, so that only the time can end the conversion.
        let converter = ImageConverter()
        #expect(throws: ImageConverter.Failure.failed("it takes too long")) {
            try converter.convert(large, whole, seconds: 0)
        }
        try converter.check()
        converter.stopWorkers(idleFor: .zero)
        try converter.check()
    }

    @Test func sizesThatAreOnlyClaimedTakeNoMemory() throws {
        /// A file whose size, at an offset, is said to be the largest that there is.
        func boast(_ bytes: [UInt8], at offset: Int, _ claim: [UInt8]) -> [UInt8] {
            var bytes = bytes
            bytes.replaceSubrange(offset..<offset + claim.count, with: claim)
            return bytes
        }
        let frame = try #require(JPEGSegments(Samples.progressive).first { $0.isFrameHeader }).content.lowerBound
        let picture = try #require(GIFBlocks(Samples.interlaced).first { $0.kind == .picture }).range.lowerBound
        let most = [UInt8](repeating: 0xFF, count: 4)
        for bomb in [
            boast(Samples.progressive, at: frame + 1, most), boast(Samples.interlaced, at: picture + 5, most),
            boast(Samples.transparentWebP, at: 21, [0xFF, 0xFF, 0xFF, 0x1F]),
        ] {
            #expect(Self.hash(bomb) == nil)
        }
    }

    /// Each pass over a picture costs its decoder time and its maker a few bytes.
    @Test(.long) func endlessPassesAreCutOff() throws {
        var sample = Samples.progressive
        let frame = try #require(JPEGSegments(sample).first { $0.isFrameHeader }).content.lowerBound
        sample.replaceSubrange(frame + 1..<frame + 5, with: [0x20, 0, 0x20, 0])
        let last = try #require(Array(JPEGSegments(sample)).last { $0.isScan }).range
        let slow = sample[..<last.upperBound] + (0..<200_000).flatMap { _ in sample[last] } + sample[last.upperBound...]
        #expect(Self.hash(Array(slow)) == nil)
    }

    @Test(.timeLimit(FuzzBudget.timeLimit)) func anyPictureIsHashedOrNot() async {
        var generator = FuzzGenerator(seed: 58)
        var hashed = 0
        for await _ in GivingWay(0..<FuzzBudget.inputs / 200) {
            let bytes = generator.mutate(generator.pick(Samples.all), alphabet: [0, 0xFF, 0x80, 0xD9])
            guard let hash = try? ImageConverter.shared.thumbHash(of: bytes) else { continue }
            hashed += 1
            #expect((5...40).contains(hash.count))
        }
        #expect(hashed > 0)
    }
}
