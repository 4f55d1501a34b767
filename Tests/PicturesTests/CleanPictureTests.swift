import FluxFuzzing
import Foundation
import Testing

@testable import FluxPictures

/// Camera metadata is removed from files, and the picture stays as it is.
@Suite struct CleanPictureTests {
    private static func cleaned(_ bytes: [UInt8]) -> [UInt8]? { CleanPicture(bytes)?.bytes(from: bytes) }

    private static func grid(_ bytes: [UInt8]) -> [UInt8]? {
        try? ImageConverter.shared.convert(bytes, ImageConversion(width: 48, height: 48, format: .png))
    }

    private static func holdsSecrets(_ bytes: [UInt8]) -> Bool { Data(bytes).range(of: Data("Secret".utf8)) != nil }

    @Test(arguments: Samples.all)
    func thePictureStays(_ sample: [UInt8]) throws {
        let cleaned = try #require(Self.cleaned(sample))
        #expect(!Self.holdsSecrets(cleaned))
        #expect(Self.grid(cleaned) != nil)
        #expect(Self.grid(cleaned) == Self.grid(sample))
        #expect(ImageHeader(cleaned) == ImageHeader(sample))
        let again = try #require(CleanPicture(cleaned))
        #expect(again.bytes(from: cleaned) == cleaned)
        #expect(again.orientation == CleanPicture(sample)?.orientation)
    }

    @Test func theOrientationStaysAlone() throws {
        for sample in [Samples.jpeg, Samples.png] {
            #expect(Self.holdsSecrets(sample))
            #expect(CleanPicture(sample)?.orientation == .quarterTurn)
            let seen = try #require(PictureInfo(sample))
            #expect((seen.width, seen.height) == (32, 48))
        }
        // Browsers do not turn WebP.
        #expect(CleanPicture(Samples.webP)?.orientation == .upright)
        #expect(!Self.holdsSecrets(Self.cleaned(Samples.webP) ?? []))
    }

    @Test func aFileWithoutSecretsIsKeptWhole() {
        for sample in [Samples.progressive, Samples.transparent, Samples.interlaced, Samples.animation, Samples.film] {
            #expect(CleanPicture(sample)?.pieces == [.kept(0..<sample.count)])
        }
    }

    /// Phones append films and second pictures, with places of their own.
    @Test func whatHangsBehindTheEndGoes() {
        for sample in Samples.all {
            #expect(Self.cleaned(sample + Array("SecretFilm".utf8)) == Self.cleaned(sample))
        }
    }

    @Test func previewsAndOtherProgramsNotesGo() throws {
        func segment(_ marker: UInt8, _ content: [UInt8]) -> [UInt8] {
            [0xFF, marker, 0, UInt8(content.count + 2)] + content
        }
        let preview = segment(
            0xE0, Array("JFIF\0".utf8) + [1, 2, 0, 0, 1, 0, 1, 1, 1] + Array("Secret".utf8.prefix(3)))
        let notes =
            segment(0xED, Array("Photoshop 3.0\0Secret".utf8)) + segment(0xE2, Array("MPF\0Secret".utf8))
            + segment(0xE1, Array("http://ns.adobe.com/xap/1.0/\0Secret".utf8))
        let profile = segment(0xE2, Array("ICC_PROFILE\0colours".utf8))
        // Between segments some cameras leave a gap.
        let file = [0xFF, 0xD8] + preview + notes + [0, 0] + profile + Samples.progressive.dropFirst(20)
        let cleaned = try #require(Self.cleaned(file))
        #expect(!Self.holdsSecrets(cleaned))
        #expect(
            cleaned.starts(
                with: [0xFF, 0xD8, 0xFF, 0xE0, 0, 16] + Array("JFIF\0".utf8) + [1, 2, 0, 0, 1, 0, 1, 0, 0] + profile))
        #expect(Self.grid(cleaned) == Self.grid(Samples.progressive))
    }

    @Test func whatIsNoPictureIsLeftAlone() {
        for bytes in [
            [], Array("GIF89a".utf8), Array("%PDF-1.7".utf8), [0xFF, 0xD8, 0xFF, 0xD9], Array(Samples.png.prefix(8)),
        ] {
            #expect(CleanPicture(bytes) == nil)
        }
        // The header of an extended WebP that has no content, and a name that stands behind its segment.
        let empty: [UInt8] =
            Array("RIFF".utf8) + [22, 0, 0, 0] + Array("WEBPVP8X".utf8) + [0, 0, 0, 0]
            + [UInt8](repeating: 0x0C, count: 10)
        #expect(CleanPicture(empty) != nil)
        let rest = Array(Samples.progressive.dropFirst(20))
        let short: [UInt8] = [0xFF, 0xD8, 0xFF, 0xE0, 0, 2] + Array("JFIF\0".utf8) + rest
        let withoutIt: [UInt8] = [0xFF, 0xD8] + rest
        #expect(Self.cleaned(short) == withoutIt)
        // Made to be cut into very many pieces.
        let comment: [UInt8] = [0xFF, 0xFE, 0, 2, 0xFF, 0x01]
        let many = [0xFF, 0xD8] + (0..<20_000).flatMap { _ in comment } + Samples.progressive.dropFirst(2)
        #expect(CleanPicture(many) == nil)
    }

    @Test(.timeLimit(FuzzBudget.timeLimit)) func anyBytesAreCleanedOrLeftAlone() async {
        var generator = FuzzGenerator(seed: 57)
        let alphabet: [UInt8] = [0, 1, 2, 0xFF, 0xD8, 0xD9, 0xDA, 0xE1, 0xFE, 0x21, 0x2C, 0x3B, 0x80]
        var cleanedOnes = 0
        for await _ in GivingWay(0..<FuzzBudget.inputs) {
            let bytes = generator.mutate(generator.pick(Samples.all), alphabet: alphabet)
            guard let clean = CleanPicture(bytes) else { continue }
            cleanedOnes += 1
            var end = 0
            for case .kept(let range) in clean.pieces {
                #expect(range.lowerBound >= end && range.upperBound <= bytes.count)
                end = range.upperBound
            }
            let cleaned = clean.bytes(from: bytes)
            #expect(CleanPicture(cleaned)?.bytes(from: cleaned) == cleaned)
        }
        #expect(cleanedOnes > FuzzBudget.inputs / 4)
    }
}
