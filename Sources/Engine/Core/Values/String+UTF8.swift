extension String {
    /// Nil unless the bytes are UTF-8. The standard library's validation is generic and slow to enter, and ASCII needs none.
    @inlinable
    public init?(checkingUTF8 bytes: some Collection<UInt8>) {
        if bytes.reduce(0, |) < 0x80 {
            self.init(decoding: bytes, as: UTF8.self)
        } else {
            self.init(validating: bytes, as: UTF8.self)
        }
    }
}
