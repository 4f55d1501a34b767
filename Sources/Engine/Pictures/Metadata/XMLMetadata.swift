/// Blanks the elements and attributes about a place in XMP, and in the XML with which camcorders describe a clip.
///
/// That is a sidecar file, or a part of a container. The rest stays well-formed, because it holds the edits of a raw photo.
enum XMLMetadata {
    /// The outermost elements of XMP's properties, and of Sony's, Panasonic's and Canon's clips.
    private static let documents = ["rdf:RDF", "NonRealTimeMeta", "P2Main", "ClipContent"]
    private static let placeNames = Set(
        ["city", "state", "provincestate", "country", "countrycode", "countryname", "placename"].map { Array($0.utf8) })

    /// Whether it is a sidecar, by its first element. Other RDF is somebody's data.
    static func recognises(_ start: [UInt8]) -> Bool {
        // Nothing visible may come before it, so most files are done with at their first byte.
        guard start.first(where: { $0 > 0x20 && $0 < 0xBB }) == 0x3C else { return false }
        let parts = start.split(separator: 0x3C, omittingEmptySubsequences: false)
        guard let root = parts.dropFirst().first(where: { $0.first != 0x3F && $0.first != 0x21 }) else { return false }
        if root.starts(with: "rdf:RDF".utf8) { return !start.offsets(of: Array("//ns.adobe.com/".utf8)).isEmpty }
        return (documents + ["x:xmpmeta", "x:xapmeta"]).contains { root.starts(with: $0.utf8) }
    }

    /// Cleans each such document, wherever it lies in the file.
    static func clean(_ file: MediaFile) throws {
        for name in documents {
            var opened: Int?
            var found: [Range<Int>] = []
            let signature = Array(name.utf8)
            try file.search(signature) { place in
                let before = try file.bytes(at: place - 2, count: 2)
                if before.last == 0x3C {
                    opened = opened ?? place - 1
                } else if before.has("</", at: 0), let start = opened {
                    found.append(start..<place)
                    opened = nil
                }
            }
            // A file may be cut off.
            if let opened { found.append(opened..<min(file.size, opened + (1 << 20))) }
            for range in found {
                for place in places(in: try file.bytes(range)) {
                    try file.blank(range.lowerBound + place.lowerBound..<range.lowerBound + place.upperBound)
                }
            }
        }
    }

    /// Linear in the text.
    private static func places(in text: [UInt8]) -> [Range<Int>] {
        var found: [Range<Int>] = []
        /// The element that goes, and how many are open within it, itself included.
        var (start, depth) = (0, 0)
        var place = 0
        while let opening = text[place...].firstIndex(of: 0x3C) {
            let tag = Tag(at: opening, in: text)
            place = tag.end
            if depth > 0 {
                depth += tag.nesting
                if depth == 0 { found.append(start..<tag.end) }
            } else if tag.nesting >= 0, tag.names.contains(where: isAboutPlace) {
                (start, depth) = (opening, tag.nesting)
                if depth == 0 { found.append(opening..<tag.end) }
            } else {
                found += tag.attributes.filter { isAboutPlace($0.name) }.map(\.range)
            }
        }
        return depth > 0 ? found + [start..<text.count] : found
    }

    private static func isAboutPlace(_ name: ArraySlice<UInt8>) -> Bool {
        guard !name.starts(with: "xmlns:".utf8) else { return false }
        let local = name.suffix(from: name.lastIndex(of: 0x3A).map { $0 + 1 } ?? name.startIndex).map { $0 | 0x20 }
        return placeNames.contains(local) || Position.isInTag(name: local, value: [])
    }

    private struct Tag {
        /// The element's name, and the value of its attribute `name`, by which Sony tells its items apart.
        var names: [ArraySlice<UInt8>] = []
        var attributes: [(name: ArraySlice<UInt8>, range: Range<Int>)] = []
        /// 1 if it opens an element, -1 if it closes one, otherwise 0.
        var nesting = 0
        var end: Int

        init(at start: Int, in text: [UInt8]) {
            func first(from place: Int, where stops: (UInt8) -> Bool) -> Int {
                text[min(place, text.count)...].firstIndex(where: stops) ?? text.count
            }
            end = start + 1
            guard !text.has("!", at: end), !text.has("?", at: end) else { return }
            let isClosing = text.has("/", at: end)
            end = first(from: start + 2) { $0 <= 0x20 || $0 == 0x2F || $0 == 0x3E }
            names = [text[start + 1..<end]]
            while true {
                let name = first(from: end) { $0 > 0x20 }
                end = first(from: name) { $0 == 0x3D || $0 == 0x3E }
                guard text.has("=", at: end) else { break }
                let key = text[name..<end].prefix { $0 > 0x20 }
                let quote = first(from: end) { $0 == 0x22 || $0 == 0x27 }
                let last = first(from: quote + 1) { $0 == text[quote] }
                end = min(last + 1, text.count)
                attributes.append((key, name..<end))
                if key.elementsEqual("name".utf8), quote < last { names.append(text[quote + 1..<last]) }
            }
            nesting = isClosing ? -1 : text.has("/", at: end - 1) ? 0 : 1
            end = min(end + 1, text.count)
        }
    }
}
