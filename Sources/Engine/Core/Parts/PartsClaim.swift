/// The parts of an earlier event that a client says it holds (protocol 10.10). They are only compared with those of an event that it gets anyway.
package struct PartsClaim: Sendable {
    package static let limit = 4_096
    static let hashLength = 8
    private static let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)

    private let nonce: Int
    /// From the client's seed. Other people write much of an event, and could make two parts collide if they knew the keys.
    private let keys: (UInt64, UInt64)
    /// The eight characters of each.
    private let hashes: [UInt64]

    /// Nil if it is malformed or beyond the limit.
    package init?(_ json: JSON) {
        guard let seed = json["seed"]?.coercedInt, let nonce = json["nonce"]?.coercedInt,
            var text = json["hashes"]?.stringValue, text.utf8.count <= Self.limit * Self.hashLength
        else { return nil }
        var generator = SplitMix64(seed: UInt64(truncatingIfNeeded: seed))
        self.nonce = nonce
        keys = (generator.next(), generator.next())
        // The division rounds down, so every word lies within the buffer.
        hashes = text.withUTF8 { bytes in
            (0..<bytes.count / Self.hashLength).map { bytes.word(at: $0 * Self.hashLength) }
        }
    }

    /// Returns the `d` that stands for an event's own.
    package func response(with parts: EventParts, sessionID: String? = nil) -> [UInt8] {
        let indices = Dictionary(zip(hashes, 0...)) { first, _ in first }
        var writer = JSONWriter(capacity: hashes.isEmpty ? parts.text.bytes.count * 3 / 2 : 1_024)
        writer.beginObject()
        if let sessionID { writer.field("session_id", sessionID) }
        writer.key("parts")
        writer.beginObject()
        writer.field("nonce", nonce)
        writer.key("text")
        write(parts.text, indices, to: &writer)
        writer.key("values")
        write(parts.values, indices, to: &writer)
        writer.endObject()
        writer.endObject()
        return writer.bytes
    }

    private func write(_ pieces: EventParts.Pieces, _ indices: [UInt64: Int], to writer: inout JSONWriter) {
        var run = 0..<0
        func endRun() {
            if !run.isEmpty { writer.json([JSON(run.lowerBound), JSON(run.count)]) }
            run = 0..<0
        }
        writer.beginArray()
        for range in pieces.ranges {
            // The buffer does not escape.
            let hash = pieces.bytes[range].withUnsafeBufferPointer(hash)
            if run.upperBound < hashes.count, hashes[run.upperBound] == hash {
                run = run.lowerBound..<run.upperBound + 1
                continue
            }
            endRun()
            if let index = indices[hash] {
                run = index..<index + 1
            } else {
                writer.raw(Self.quoted(pieces.bytes[range], after: hash))
            }
        }
        endRun()
        writer.endArray()
    }

    /// What each byte becomes in a string. The lower byte is written first.
    private static let escapes: [(bytes: UInt16, count: UInt16)] = (UInt16(0)...255).map { byte in
        switch byte {
        case 0x22, 0x5C: (byte << 8 | 0x5C, 2)
        case UInt16(EventParts.placeholder): (0x665C, 2)
        // Any other control character is white space between JSON's tokens.
        default: (max(byte, 0x20), 1)
        }
    }

    /// A part as a JSON string. `JSONWriter` is made for texts with few escapes, and here every sixth byte needs one.
    private static func quoted(_ content: ArraySlice<UInt8>, after hash: UInt64) -> [UInt8] {
        // Each byte of the content writes at most two.
        [UInt8](unsafeUninitializedCapacity: 2 * content.count + hashLength + 2) { output, count in
            output[0] = 0x22
            for index in 0..<hashLength { output[1 + index] = UInt8(truncatingIfNeeded: hash >> (8 * index)) }
            var end = 1 + hashLength
            let (target, escapes) = (UnsafeMutableRawBufferPointer(output), escapes)
            for byte in content {
                let escape = escapes[Int(byte)]
                target.storeBytes(of: escape.bytes.littleEndian, toByteOffset: end, as: UInt16.self)
                end &+= Int(escape.count)
            }
            output[end] = 0x22
            count = end + 1
        }
    }

    /// 48 bits, as eight characters.
    private func hash(_ bytes: UnsafeBufferPointer<UInt8>) -> UInt64 {
        var state = keys.1
        func mix(_ first: UInt64, _ second: UInt64) {
            let product = (first ^ keys.0).multipliedFullWidth(by: second ^ state)
            state = product.high ^ product.low
        }
        var offset = 0
        while offset + 16 <= bytes.count {
            mix(bytes.word(at: offset), bytes.word(at: offset + 8))
            offset += 16
        }
        for byte in bytes[offset...] { mix(UInt64(byte), 0) }
        mix(UInt64(bytes.count), keys.1)
        return (0..<Self.hashLength).reduce(0) { $0 << 8 | UInt64(Self.alphabet[Int(state >> (6 * $1) & 63)]) }
    }
}
