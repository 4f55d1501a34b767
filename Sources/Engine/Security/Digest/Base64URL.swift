import COpenSSL

/// Base64 in the alphabet that is safe in URLs, without padding: RFC 4648 section 5.
///
/// Decoding is strict: padding, white space, a length of 4n+1 and set bits behind the last byte are all refused, so
/// each byte string has exactly one spelling and a token cannot be written in two ways.
/// OpenSSL does the coding, because Foundation's decoder takes three times as long for a token.
public enum Base64URL {
    /// Each character in the standard alphabet; NUL, which OpenSSL refuses, if it is not in ours.
    private static let standard: [UInt8] = (0...255).map { (code: UInt8) in
        switch Unicode.Scalar(code) {
        case "A"..."Z", "a"..."z", "0"..."9": code
        case "-": UInt8(ascii: "+")
        case "_": UInt8(ascii: "/")
        default: 0
        }
    }

    /// Whether a decoder may meet this ASCII character.
    static func isInAlphabet(_ character: UInt8) -> Bool { standard[Int(character)] != 0 }

    /// `bytes` in the URL-safe alphabet, without padding.
    public static func encode(_ bytes: some Collection<UInt8>) -> String {
        let bytes = Array(bytes)
        // Safe: OpenSSL writes four characters for each group of up to three bytes, and a NUL.
        return String(unsafeUninitializedCapacity: (bytes.count + 2) / 3 * 4 + 1) { text in
            EVP_EncodeBlock(text.baseAddress, bytes, Int32(bytes.count))
            let count = (bytes.count * 4 + 2) / 3
            for index in 0..<count where text[index] == UInt8(ascii: "+") || text[index] == UInt8(ascii: "/") {
                text[index] = UInt8(ascii: text[index] == UInt8(ascii: "+") ? "-" : "_")
            }
            return count
        }
    }

    /// The bytes that `text` spells, or nil if it is not the one spelling of any.
    public static func decode(_ text: some StringProtocol) -> [UInt8]? {
        decode(utf8: text.utf8)
    }

    /// The bytes that the ASCII characters `text` spell, or nil if they are not the one spelling of any.
    public static func decode(utf8 text: some Collection<UInt8>) -> [UInt8]? {
        let (count, standard) = (text.count, standard)
        let padded = (count + 3) / 4 * 4
        var bytes = [UInt8](repeating: 0, count: padded / 4 * 3)
        // Safe: the buffer has `padded` characters, and OpenSSL writes three bytes for four of them.
        let isBase64 = withUnsafeTemporaryAllocation(of: UInt8.self, capacity: padded) { characters in
            // "A" is zero, so the padding decodes to zeros unless bits are set behind the last byte.
            characters.initialize(repeating: UInt8(ascii: "A"))
            for (index, character) in text.enumerated() { characters[index] = standard[Int(character)] }
            return count == 0 || EVP_DecodeBlock(&bytes, characters.baseAddress, Int32(padded)) >= 0
        }
        guard isBase64, count % 4 != 1 else { return nil }
        for _ in count..<padded where bytes.removeLast() != 0 { return nil }
        return bytes
    }
}
