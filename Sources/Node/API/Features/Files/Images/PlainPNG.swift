import FluxPictures

/// Writes small pictures of few colours as PNG without a compressor: the pixels go into stored deflate blocks (RFC 1951
/// 3.2.4), which is all that a picture of a few kilobytes needs.
enum PlainPNG {
    /// A colour.
    struct Color: Sendable {
        let red, green, blue: UInt8
    }

    /// A square picture of four colours, two bits a pixel. `pixel` gives the number of the colour at (x, y). The side is a
    /// multiple of 4 and at most 256.
    static func encode(side: Int, palette: [Color], pixel: (_ x: Int, _ y: Int) -> UInt8) -> [UInt8] {
        var raw: [UInt8] = []
        for y in 0..<side {
            raw.append(0)  // no filter
            for x in stride(from: 0, to: side, by: 4) {
                raw.append((0..<4).reduce(0) { $0 << 2 | pixel(x + $1, y) & 3 })
            }
        }
        var png: [UInt8] = [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A]
        // Width, height, 2 bits a sample, palette, deflate, adaptive filters, not interlaced.
        png += PNGChunks.write("IHDR", PNGChunks.big(side) + PNGChunks.big(side) + [2, 3, 0, 0, 0])
        png += PNGChunks.write("PLTE", palette.flatMap { [$0.red, $0.green, $0.blue] })
        png += PNGChunks.write("IDAT", stored(raw))
        png += PNGChunks.write("IEND", [])
        return png
    }

    /// A zlib stream (RFC 1950) of stored blocks.
    private static func stored(_ raw: [UInt8]) -> [UInt8] {
        var stream: [UInt8] = [0x78, 0x01]
        var rest = raw[...]
        repeat {
            let block = rest.prefix(0xFFFF)
            rest = rest.dropFirst(block.count)
            let length = UInt16(block.count)
            stream.append(rest.isEmpty ? 1 : 0)
            for number in [length, ~length] { stream += [UInt8(number & 0xFF), UInt8(number >> 8)] }
            stream += block
        } while !rest.isEmpty
        var low: UInt32 = 1
        var high: UInt32 = 0
        for byte in raw {
            low = (low + UInt32(byte)) % 65_521
            high = (high + low) % 65_521
        }
        return stream + PNGChunks.big(Int(high << 16 | low))
    }
}
