import func Glibc.memchr

extension String {
    /// Nil unless the bytes are UTF-8. `init(validating:as:)` does the same, but is generic and slow to enter.
    @inlinable
    public init?(checkingUTF8 bytes: some Collection<UInt8>) {
        // Safe: the buffer is read only during the call.
        let text =
            bytes.withContiguousStorageIfAvailable { try? String(copying: UTF8Span(validating: $0.span)) }
            ?? String(validating: bytes, as: UTF8.self)
        guard let text else { return nil }
        self = text
    }

    /// Whether both have the same UTF-8. Unlike `==` it never normalises, so it takes linear time for any text.
    public func hasSameBytes(as other: String) -> Bool {
        guard utf8.count == other.utf8.count else { return false }
        return isKnownASCII && other.isKnownASCII ? self == other : utf8.elementsEqual(other.utf8)
    }

    /// Faster than `utf8.contains`, which makes a string index for each byte.
    func contains(byte: UInt8) -> Bool {
        var text = self
        // Safe: `memchr` reads at most `count` bytes, within the closure.
        return text.withUTF8 { bytes in bytes.baseAddress.flatMap { memchr($0, Int32(byte), bytes.count) } != nil }
    }

    /// Takes constant time. True for all ASCII that was decoded from bytes.
    var isKnownASCII: Bool { utf8Span.isKnownASCII }
}

extension [UInt8] {
    /// The first line, counted from 1, that is not UTF-8 or holds a NUL, as most lines of UTF-16 do.
    public var firstNonTextLine: Int? {
        split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            .firstIndex { $0.contains(0) || String(checkingUTF8: $0) == nil }.map { $0 + 1 }
    }
}
