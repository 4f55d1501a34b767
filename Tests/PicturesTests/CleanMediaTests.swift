import FluxFuzzing
import Foundation
import Testing

@testable import FluxPictures

/// Files are built box by box. Whatever has to go holds the word PLACE, and whatever has to stay holds KEEP.
@Suite struct CleanMediaTests {
    private static func text(_ text: String) -> [UInt8] { text.unicodeScalars.map { UInt8($0.value) } }

    private static func numbers(_ values: Int..., width: Int = 4) -> [UInt8] {
        values.flatMap { value in (0..<width).reversed().map { UInt8(truncatingIfNeeded: value >> (8 * $0)) } }
    }

    private static func box(_ kind: String, _ parts: [UInt8]...) -> [UInt8] {
        let content = parts.flatMap(\.self)
        return numbers(content.count + 8) + text(kind) + content
    }

    private static func handler(_ kind: String) -> [UInt8] { box("hdlr", numbers(0, 0), text(kind), numbers(0, 0, 0)) }

    private static let (place, keep) = (text("PLACE"), text("KEEP!"))
    /// 16 bytes, so that the data of an `mdat` box behind it begins at 24.
    private static let fileType = box("ftyp", text("isom"), numbers(0))

    private static let film: [UInt8] = {
        let table = box(
            "stbl", box("stsc", numbers(0, 2, 1, 2, 1, 2, 1, 1)), box("stsz", numbers(0, 0, 3, 5, 5, 5)),
            box("co64", numbers(0, 2), numbers(24, 39, width: 8)))
        let sensors = box("trak", box("mdia", handler("meta"), box("minf", table)))
        let video = box("trak", box("tkhd", keep), box("mdia", handler("vide")), box("udta", box("loci", place)))
        let tags = box("meta", numbers(0), handler("mdir"), box("ilst", box("©nam", keep), box("©xyz", place)))
        let keyed = box("meta", handler("mdta"), box("keys", place), box("ilst", box("\0\0\0\u{1}", place)))
        let movie = box("moov", box("mvhd", keep), video, sensors, keyed, box("udta", box("©xyz", place), tags))
        let parts = [
            fileType, box("mdat", place, place, keep, place, keep), movie, box("uuid", place), box("free", place),
        ]
        return parts.flatMap(\.self)
    }()

    private static let photo: [UInt8] = {
        func item(_ id: Int, _ kind: String) -> [UInt8] {
            box("infe", numbers(2 << 24), numbers(id, 0, width: 2), text(kind))
        }
        func location(_ id: Int, method: Int = 0, base: Int = 0, _ offsets: Int...) -> [UInt8] {
            let head = numbers(id, method, 0, width: 2) + numbers(base) + numbers(offsets.count, width: 2)
            return head + offsets.flatMap { numbers($0, 5) }
        }
        let items = box("iinf", numbers(0), numbers(3, width: 2), item(1, "hvc1"), item(2, "Exif"), item(3, "mime"))
        let locations = box(
            "iloc", numbers(1 << 24), numbers(0x4440, 3, width: 2), location(1, 29), location(2, base: 24, 0, 10),
            location(3, method: 1, 5))
        let meta = box("meta", numbers(0), handler("pict"), items, locations, box("idat", keep, place))
        return fileType + box("mdat", place, keep, place) + meta + box("mpvd", place)
    }()

    private static func cleaned(_ file: [UInt8], pieceSize: Int = .max) throws -> [UInt8]? {
        guard let clean = try CleanMedia(size: file.count, read: { Array(file[$0]) }) else { return nil }
        return stride(from: 0, to: file.count, by: pieceSize).flatMap { offset in
            var piece = Array(file[offset...].prefix(pieceSize))
            clean.apply(to: &piece, at: offset)
            return piece
        }
    }

    @Test(arguments: [film, photo]) func thePlaceGoesAndTheRestStaysWhereItIs(_ file: [UInt8]) throws {
        let clean = try #require(try Self.cleaned(file))
        #expect(clean.count == file.count && clean.ranges(of: Self.place).isEmpty)
        #expect(clean.ranges(of: Self.keep) == file.ranges(of: Self.keep))
        #expect(clean.ranges(of: Self.text("Exif")).isEmpty)
        #expect(try Self.cleaned(file, pieceSize: 3) == clean)
        #expect(try Self.cleaned(clean) == clean)
    }

    @Test func aFilmThatIsCutOffLosesItsPlaceToo() throws {
        let file = Self.fileType + Self.box("moov", Self.box("udta", Self.box("©xyz", Self.place, Self.place)))
        #expect(try Self.cleaned(file.dropLast(2))?.ranges(of: Self.place) == [])
    }

    @Test func otherFilesAreLeftAlone() throws {
        let raw = Self.box("ftyp", Self.text("crx "), Self.numbers(0)) + Self.film.dropFirst(16)
        for file in [[], Self.text("The free text of a note"), Self.fileType + Self.box("mdat", Self.place), raw] {
            #expect(try Self.cleaned(file) == nil)
        }
    }

    @Test func aFileOfEndlessBoxesIsReadOnlyInPart() throws {
        let box = Self.box("moov")
        var reads = 0
        _ = try CleanMedia(size: 1 << 40) { range in
            reads += 1
            return range.map { box[$0 % 8] }
        }
        #expect(reads == MediaBoxes.limits.boxes + 1)
    }

    @Test(.timeLimit(FuzzBudget.timeLimit)) func anyBytesKeepTheirSize() async throws {
        var generator = FuzzGenerator(seed: 58)
        var cleanedOnes = 0
        for await _ in GivingWay(0..<FuzzBudget.inputs) {
            let file = generator.mutate(
                generator.pick([Self.film, Self.photo]), alphabet: [0, 1, 2, 8, 0x7F, 0x88, 0xFF])
            guard let clean = try Self.cleaned(file) else { continue }
            cleanedOnes += 1
            #expect(clean.count == file.count)
        }
        #expect(cleanedOnes > FuzzBudget.inputs / 4)
    }
}
