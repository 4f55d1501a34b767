/// A photo, film or recording that no longer tells where it was made.
///
/// Some stretches are overwritten. The size stays, so the file's offsets hold, and nothing is decoded or moved.
public struct CleanMedia: Sendable, Equatable {
    /// Sorted, and apart from each other.
    private var edits: [MediaFile.Edit] = []

    /// The stretches that are overwritten.
    package var changedRanges: [Range<Int>] { edits.map(\.range) }

    /// Whether a file that begins so may be of a format that is cleaned. It looks at up to 1 KiB.
    public static func recognises(_ start: [UInt8]) -> Bool { Format(start) != nil }

    /// Nil if the file is of another format, or has nothing to lose. Throws `TooManyParts`, and what `read` throws.
    /// - Parameter read: gives the bytes of a range within the file.
    public init?(size: Int, read: @escaping (Range<Int>) throws -> [UInt8]) throws {
        let file = MediaFile(size: size, source: read)
        try Format(file.bytes(at: 0, count: 1 << 10))?.clean(file)
        // Where edits overlap, the outer one wins, so that nothing is written back into what was erased.
        let sorted = file.edits.sorted { ($0.range.lowerBound, $1.range.count) < ($1.range.lowerBound, $0.range.count) }
        for var edit in sorted {
            let covered = max(0, (edits.last?.range.upperBound ?? 0) - edit.range.lowerBound)
            guard covered < edit.range.count else { continue }
            edit.range = edit.range.dropFirst(covered)
            if edit.bytes.count > 1, covered > 0 { edit.bytes.removeFirst(covered) }
            edits.append(edit)
        }
        if edits.isEmpty { return nil }
    }

    /// Cleans a file that is in memory.
    public static func cleaned(_ original: [UInt8]) throws -> [UInt8] {
        var bytes = original
        try CleanMedia(size: original.count) { Array(original[$0]) }?.apply(to: &bytes, at: 0)
        return bytes
    }

    /// Cleans a stretch of the original that begins at `offset`.
    public func apply(to bytes: inout [UInt8], at offset: Int) {
        let stretch = offset..<offset + bytes.count
        var (low, high) = (0, edits.count)
        while low < high {
            let middle = (low + high) / 2
            if edits[middle].range.upperBound <= offset { low = middle + 1 } else { high = middle }
        }
        for edit in edits[low...].prefix(while: { $0.range.lowerBound < stretch.upperBound }) {
            let part = edit.range.clamped(to: stretch)
            let target = part.lowerBound - offset..<part.upperBound - offset
            if edit.bytes.count == 1 {
                bytes.replaceSubrange(target, with: repeatElement(edit.bytes[0], count: part.count))
            } else {
                bytes.replaceSubrange(
                    target, with: edit.bytes.dropFirst(part.lowerBound - edit.range.lowerBound).prefix(part.count))
            }
        }
    }
}

/// A container, known by its first bytes and never by a file's name.
private enum Format {
    case boxes, canonRaw, jpegXL, tiff, minoltaRaw, matroska, riff, transportStream, id3, flac, ogg, jpeg, subRip
    case caf, aiff, flv, asf, mxf, flir
    /// A sidecar, or Canon's CRW, which has a position only in its XMP.
    case withXML
    /// Fujifilm's RAF and Sigma's X3F keep their Exif in a JPEG preview.
    case rawWithPreview

    init?(_ start: [UInt8]) {
        switch true {
        case start.has("ftypcrx ", at: 4): self = .canonRaw
        case MediaBoxes.recognises(start): self = .boxes
        case start.has("\0\0\0\u{C}JXL ", at: 0), start.has("\0\0\0\u{C}jP  ", at: 0): self = .jpegXL
        case TIFFMetadata.recognises(start): self = .tiff
        case start.has("\0MRM", at: 0): self = .minoltaRaw
        case start.has("FUJIFILM", at: 0), start.has("FOVb", at: 0): self = .rawWithPreview
        case start.big(0, 4) == Matroska.header: self = .matroska
        case RIFFMetadata.recognises(start): self = .riff
        case start.has("ID3", at: 0): self = .id3
        case start.has("fLaC", at: 0): self = .flac
        case start.has("OggS", at: 0): self = .ogg
        case ImageHeader.format(of: start) == .jpeg: self = .jpeg
        case start.has("caff\0\u{1}", at: 0): self = .caf
        case start.has("FORM", at: 0) && start.has("AIF", at: 8): self = .aiff
        case start.has("FLV\u{1}", at: 0): self = .flv
        case start.big(0, 4) == 0x3026_B275: self = .asf
        case MXFMetadata.recognises(start): self = .mxf
        case FLIRMetadata.recognises(start): self = .flir
        case start.has("HEAPCCDR", at: 6), XMLMetadata.recognises(start): self = .withXML
        case SubRipMetadata.recognises(start): self = .subRip
        case TransportStreamMetadata.packetSize(of: start) != nil: self = .transportStream
        default: return nil
        }
    }

    func clean(_ file: MediaFile) throws {
        // These two cut their content into packets, so it cannot be searched as it lies in the file.
        if ![.ogg, .transportStream].contains(self) { try EmbeddedMetadata(file).clean() }
        // The other formats know where their XMP is, and erase it.
        if [.withXML, .mxf, .rawWithPreview, .aiff, .flv, .asf].contains(self) { try XMLMetadata.clean(file) }
        switch self {
        case .boxes: try BoxMetadata(file).clean()
        case .canonRaw: try BoxMetadata(file).cleanCanonRaw()
        case .jpegXL: try BoxMetadata(file).cleanStill()
        case .tiff: try TIFFMetadata(file, in: 0..<file.size)?.clean()
        case .minoltaRaw: try TIFFMetadata.cleanMinoltaRaw(file)
        case .matroska: try MatroskaMetadata.clean(file)
        case .riff: try RIFFMetadata.clean(file)
        case .transportStream: try TransportStreamMetadata.clean(file)
        case .id3: try SoundTags(file).cleanID3(in: 0..<file.size)
        case .flac: try SoundTags(file).cleanFLAC()
        case .ogg: try SoundTags(file).cleanOgg()
        case .jpeg: try EmbeddedMetadata(file).eraseAppendedFilm()
        case .subRip: try SubRipMetadata.clean(file)
        case .caf, .aiff, .flv: try PositionTags.clean(file, width: 1)
        case .asf: try PositionTags.clean(file, width: 2)
        case .mxf: try MXFMetadata.clean(file)
        case .flir: try FLIRMetadata.clean(file)
        case .rawWithPreview, .withXML: break
        }
    }
}
