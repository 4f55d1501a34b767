extension Snowflake {
    /// Secret and different in each process, like the standard hasher's, so that a client cannot choose ids that collide.
    private static let hashKeys = (UInt(bitPattern: 1.hashValue), UInt(bitPattern: 2.hashValue))

    /// `Set` and `Dictionary` call this instead of `hash(into:)`. Opening a session looks up thousands of ids, and SipHash would be most
    /// of their cost.
    public func _rawHashValue(seed: Int) -> Int {
        func mix(_ value: UInt) -> UInt {
            let product = value.multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
            return product.high ^ product.low
        }
        let keys = Self.hashKeys
        // Each table has its own seed. Without it, filling one in the order of another would be quadratic.
        let first = mix(UInt(truncatingIfNeeded: rawValue) ^ keys.0) ^ UInt(bitPattern: seed)
        return Int(bitPattern: mix(mix(first) ^ keys.1))
    }
}
