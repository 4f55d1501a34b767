/// An MP4, QuickTime, HEIF or AVIF file without what its camera wrote about it: the place above all, but also Exif, XMP, tracks of
/// sensor data and films behind a photo.
///
/// Those stretches become zeros and their boxes `free` ones. The size stays, so the file's offsets hold and nothing is decoded. Rotation
/// and colour are part of the picture in these formats, and stay. So do the tags that name a piece of music.
public struct CleanMedia: Sendable, Equatable {
    /// Sorted, and apart from each other.
    private let zeros: [Range<Int>]
    /// The places of four-character codes that become `free`, sorted.
    private let renamed: [Range<Int>]

    /// Whether a file that begins so may be of these formats. Old QuickTime files have no `ftyp` box.
    public static func recognises(_ start: [UInt8]) -> Bool {
        // Canon's raw photos cannot be developed without their metadata.
        guard start.count >= 12, !start.has("ftypcrx ", at: 4) else { return false }
        return ["ftyp", "moov", "mdat", "wide", "free", "skip"].contains(MediaBoxes.name(start[4..<8]))
    }

    /// Nil if the file is of another format. It reads at most 100,000 boxes and 32 MiB, and throws only what `read` throws.
    /// - Parameter read: gives the bytes of a range within the file.
    public init?(size: Int, read: @escaping (Range<Int>) throws -> [UInt8]) throws {
        var search = MetadataSearch(file: MediaBoxes(size: size, source: read))
        guard Self.recognises(try search.file.bytes(0..<size, atMost: 12)), try search.run() else { return nil }
        zeros = search.zeros.filter { !$0.isEmpty }.sorted { $0.lowerBound < $1.lowerBound }.reduce(into: []) {
            all, next in
            if let last = all.last, next.lowerBound <= last.upperBound {
                all[all.count - 1] = last.lowerBound..<max(last.upperBound, next.upperBound)
            } else {
                all.append(next)
            }
        }
        renamed = search.renamed.sorted().map { $0..<$0 + 4 }
    }

    /// Cleans a stretch of the original that begins at `offset`.
    public func apply(to bytes: inout [UInt8], at offset: Int) {
        let stretch = offset..<offset + bytes.count
        for range in Self.overlapping(stretch, in: zeros).map({ $0.clamped(to: stretch) }) {
            bytes.replaceSubrange(
                range.lowerBound - offset..<range.upperBound - offset, with: repeatElement(0, count: range.count))
        }
        for range in Self.overlapping(stretch, in: renamed) {
            for (place, byte) in zip(range, "free".utf8) where stretch.contains(place) { bytes[place - offset] = byte }
        }
    }

    private static func overlapping(_ stretch: Range<Int>, in sorted: [Range<Int>]) -> ArraySlice<Range<Int>> {
        var (low, high) = (0, sorted.count)
        while low < high {
            let middle = (low + high) / 2
            if sorted[middle].upperBound <= stretch.lowerBound { low = middle + 1 } else { high = middle }
        }
        return sorted[low...].prefix { $0.lowerBound < stretch.upperBound }
    }
}

/// Walks a file and notes what has to go. Makers invent boxes of their own, so it lists those that stay.
private struct MetadataSearch {
    typealias Box = MediaBoxes.Box

    private static let keptInFile: Set = [
        "ftyp", "mdat", "moof", "mfra", "sidx", "ssix", "styp", "pdin", "prft", "emsg", "etyp", "imda",
    ]
    private static let keptInMovie: Set = ["mvhd", "mvex", "iods", "pssh", "ctab", "clip", "cmov", "rmra"]
    /// Titles, chapters, and the tags of music. `----` holds what gapless playback needs.
    private static let keptTags: Set = [
        "name", "chpl", "©nam", "©ART", "aART", "©alb", "©wrt", "©gen", "gnre", "©lyr", "trkn", "disk", "cpil", "pgap",
        "tmpo", "covr", "----",
    ]
    /// The `uuid` box of a track that marks a spherical video.
    private static let spherical: [UInt8] = [0xFF, 0xCC, 0x82, 0x63, 0xF8, 0x55, 0x4A, 0x93]

    var file: MediaBoxes
    private(set) var zeros: [Range<Int>] = []
    private(set) var renamed: [Int] = []

    init(file: MediaBoxes) { self.file = file }

    /// Returns whether the file has a film or a picture. Without one nothing says which of its boxes matter.
    mutating func run() throws -> Bool {
        var isKnown = false
        for box in try file.boxes(in: 0..<file.size) where !Self.keptInFile.contains(box.kind) {
            if box.kind == "moov" {
                isKnown = true
                try cleanMovie(box)
            } else if box.kind == "meta", case let parts = try parts(ofMeta: box),
                try file.handler(parts["hdlr"]) == "pict"
            {
                isKnown = true
                try cleanItems(parts)
            } else {
                erase(box)
            }
        }
        return isKnown
    }

    private mutating func erase(_ box: Box) {
        // Bytes that only look like a box may be samples of a broken file.
        guard box.kind.unicodeScalars.allSatisfy({ (" "..."~").contains($0) || $0 == "©" }) else { return }
        renamed.append(box.start + 4)
        zeros.append(box.content)
    }

    private mutating func cleanMovie(_ movie: Box) throws {
        let parts = try file.boxes(in: movie.content)
        let isFragmented = parts["mvex"] != nil
        for box in parts where !Self.keptInMovie.contains(box.kind) {
            if box.kind == "trak" { try cleanTrack(box, isFragmented: isFragmented) } else { try cleanTags(box) }
        }
    }

    private mutating func cleanTrack(_ track: Box, isFragmented: Bool) throws {
        // Action cameras, drones and phones record their way in tracks of timed metadata. Fragments would still name such a track.
        if !isFragmented, ["meta", "camm"].contains(try file.handler(file.box("mdia", "hdlr", in: track))) {
            if let table = try file.box("mdia", "minf", "stbl", in: track), zeros.count < MediaBoxes.limits.boxes {
                zeros += try file.chunks(of: table)
            }
            return erase(track)
        }
        for box in try file.boxes(in: track.content) where ["udta", "meta", "uuid"].contains(box.kind) {
            if try file.bytes(box.content, atMost: Self.spherical.count) != Self.spherical { try cleanTags(box) }
        }
    }

    /// Erases a box, except for the tags in it that stay.
    private mutating func cleanTags(_ box: Box, isInUserData: Bool = false) throws {
        if box.kind == "udta", !isInUserData {
            for part in try file.boxes(in: box.content) where !Self.keptTags.contains(part.kind) {
                try cleanTags(part, isInUserData: true)
            }
        } else if box.kind == "meta", case let parts = try parts(ofMeta: box),
            try file.handler(parts["hdlr"]) == "mdir", let list = parts["ilst"]
        {
            for part in parts where part.kind != "hdlr" && part.start != list.start { erase(part) }
            for tag in try file.boxes(in: list.content) where !Self.keptTags.contains(tag.kind) { erase(tag) }
        } else {
            erase(box)
        }
    }

    /// A picture is made of items. Readers skip those of a kind that they do not know.
    private mutating func cleanItems(_ parts: [Box]) throws {
        for box in parts where ["xml ", "bxml", "uuid", "free"].contains(box.kind) { erase(box) }
        guard let list = parts["iinf"], let locations = parts["iloc"] else { return }
        let countEnd = try file.bytes(list.content, atMost: 1) == [0] ? 6 : 8
        var items: Set<Int> = []
        for entry in try file.boxes(in: list.content.dropFirst(countEnd)) where entry.kind == "infe" {
            let head = try file.bytes(entry.content, atMost: 14)
            let idWidth = head.first == 2 ? 2 : 4
            let kind = 6 + idWidth
            guard let version = head.first, version >= 2, let id = head.big(4, idWidth),
                head.has("Exif", at: kind) || head.has("mime", at: kind) || head.has("uri ", at: kind)
            else { continue }
            items.insert(id)
            renamed.append(entry.content.lowerBound + kind)
        }
        guard !items.isEmpty, zeros.count < MediaBoxes.limits.boxes else { return }
        zeros += try file.extents(of: items, in: locations, inline: parts["idat"]?.content)
    }

    /// ISO's `meta` box begins with a version and flags, and QuickTime's does not.
    private mutating func parts(ofMeta box: Box) throws -> [Box] {
        try file.boxes(in: box.content.dropFirst(file.bytes(box.content, atMost: 4) == [0, 0, 0, 0] ? 4 : 0))
    }
}
