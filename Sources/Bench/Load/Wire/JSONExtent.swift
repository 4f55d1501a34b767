/// Finds where a JSON value ends without looking at what it says. It takes the text to be JSON: what lies between is parsed
/// by whoever needs it.
enum JSONExtent {
    /// Where the value that begins at `start` ends; nil when the bytes end before it.
    static func end(of bytes: UnsafeRawBufferPointer, from start: Int) -> Int? {
        var depth = 0
        var position = start
        while position < bytes.count {
            switch bytes[position] {
            case UInt8(ascii: "\""):
                guard let end = endOfString(bytes, from: position) else { return nil }
                position = end
                if depth == 0 { return position }
            case UInt8(ascii: "{"), UInt8(ascii: "["):
                depth += 1
                position += 1
            case UInt8(ascii: "}"), UInt8(ascii: "]"):
                // The bracket of what stands around a bare number or word.
                if depth == 0 { return position > start ? position : nil }
                depth -= 1
                position += 1
                if depth == 0 { return position }
            case UInt8(ascii: ","):
                if depth == 0 { return position > start ? position : nil }
                position += 1
            default:
                position += 1
            }
        }
        return depth == 0 && position > start ? position : nil
    }

    /// The same text with only the first `length` bytes of each string. It is JSON unless an escape or a character is cut.
    static func truncatingStrings(in bytes: UnsafeRawBufferPointer, to length: Int) -> [UInt8] {
        var (short, position): ([UInt8], Int) = ([], 0)
        while position < bytes.count {
            if bytes[position] == UInt8(ascii: "\"") {
                guard let end = endOfString(bytes, from: position) else { break }
                short += bytes[position..<min(position + 1 + length, end - 1)]
                position = end - 1
            }
            short.append(bytes[position])
            position += 1
        }
        return short
    }

    private static func endOfString(_ bytes: UnsafeRawBufferPointer, from start: Int) -> Int? {
        var position = start + 1
        while position < bytes.count {
            switch bytes[position] {
            case UInt8(ascii: "\""): return position + 1
            case UInt8(ascii: "\\"): position += 2
            default: position += 1
            }
        }
        return nil
    }
}
