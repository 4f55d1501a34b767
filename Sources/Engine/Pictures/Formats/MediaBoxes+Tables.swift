/// The tables that say where a track's samples and a picture's items lie.
extension MediaBoxes {
    /// The chunks of a track, by its `stbl` box.
    mutating func chunks(of table: Box) throws -> [Range<Int>] {
        let parts = try boxes(in: table.content)
        guard let offsetBox = parts["stco"] ?? parts["co64"], let runBox = parts["stsc"], let sizeBox = parts["stsz"]
        else { return [] }
        let (offsets, runs, sizes) = (
            try bytes(offsetBox.content), try bytes(runBox.content), try bytes(sizeBox.content)
        )
        let width = offsetBox.kind == "stco" ? 4 : 8
        guard let chunkCount = offsets.big(4, 4), let commonSize = sizes.big(4, 4) else { return [] }
        var found: [Range<Int>] = []
        var (run, sample) = (0, 0)
        for chunk in 0..<min(chunkCount, Self.limits.boxes) {
            // A run names its first chunk, counted from 1, and the samples in each of its chunks.
            while let next = runs.big(20 + 12 * run, 4), next <= chunk + 1 { run += 1 }
            guard let offset = offsets.big(8 + width * chunk, width), let count = runs.big(12 + 12 * run, 4),
                count <= (commonSize > 0 ? size / commonSize : (sizes.count - 12) / 4 - sample)
            else { break }
            let length =
                commonSize > 0
                ? count * commonSize : (sample..<sample + count).reduce(0) { $0 + (sizes.big(12 + 4 * $1, 4) ?? 0) }
            sample += count
            if let range = Self.range(at: offset, length: length, in: 0..<size) { found.append(range) }
        }
        return found
    }

    /// The places of some items' data, by the `iloc` box.
    /// - Parameter inline: the content of the `idat` box, in which small items may lie.
    mutating func extents(of items: Set<Int>, in locations: Box, inline: Range<Int>?) throws -> [Range<Int>] {
        let table = try bytes(locations.content)
        var place = 0
        func next(_ count: Int) -> Int? {
            defer { place += count }
            return count <= 8 ? table.big(place, count) : nil
        }
        guard let version = next(4).map({ $0 >> 24 }), let widths = next(2), let count = next(version < 2 ? 2 : 4)
        else { return [] }
        var found: [Range<Int>] = []
        var budget = Self.limits.boxes
        for _ in 0..<count {
            guard let id = next(version < 2 ? 2 : 4), let method = next(version > 0 ? 2 : 0), next(2) != nil,
                let base = next(widths >> 4 & 15), let extents = next(2), extents < budget
            else { break }
            budget -= extents + 1
            let whole = method & 15 == 0 ? 0..<size : method & 15 == 1 ? inline : nil
            for _ in 0..<extents {
                guard next(version > 0 ? widths & 15 : 0) != nil, let offset = next(widths >> 12),
                    let length = next(widths >> 8 & 15)
                else { return found }
                guard items.contains(id), let whole, (0...size).contains(base), (0...size).contains(offset),
                    let range = Self.range(at: base + offset, length: length, in: whole)
                else { continue }
                found.append(range)
            }
        }
        return found
    }

    /// A stretch of `whole`, cut to what there is; nil if nothing is left.
    private static func range(at offset: Int, length: Int, in whole: Range<Int>) -> Range<Int>? {
        guard (0..<whole.count).contains(offset), length > 0 else { return nil }
        return whole.dropFirst(offset).prefix(length)
    }
}
