/// Classes of ASCII characters, for text that is read as UTF-8. No byte of a longer character is in any of them.
extension UInt8 {
    /// 0 to 9.
    @inlinable package var isDigit: Bool { self >= 0x30 && self <= 0x39 }

    /// a to z, or a digit.
    @inlinable package var isLowercaseOrDigit: Bool { self >= 0x61 && self <= 0x7A || isDigit }

    /// A letter of either case, or a digit.
    @inlinable package var isAlphanumeric: Bool { self >= 0x41 && self <= 0x5A || isLowercaseOrDigit }

    /// The value of a hexadecimal digit of either case; nil for any other byte.
    @inlinable package var hexDigitValue: UInt8? {
        switch self {
        case 0x30...0x39: self - 0x30
        case 0x41...0x46: self - 0x41 + 10
        case 0x61...0x66: self - 0x61 + 10
        default: nil
        }
    }

    /// Whether it is one of these ASCII characters.
    @inlinable package func isOne(of characters: String) -> Bool { characters.utf8.contains(self) }
}
