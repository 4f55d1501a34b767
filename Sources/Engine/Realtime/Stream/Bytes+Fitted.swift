extension [UInt8] {
    /// The same bytes with little spare room. A writer's array grows by doubling, which is wasteful for bytes that are kept.
    var fitted: [UInt8] {
        guard capacity - count > count / 8 + 16 else { return self }
        var copy: [UInt8] = []
        copy.reserveCapacity(count)
        copy.append(contentsOf: self)
        return copy
    }
}
