extension BodyReader {
    /// Refuses members that Discord knows and that could have no effect here (docs/api/compatibility.md). What libraries send for "not
    /// set" passes: null, false, 0 and what is empty.
    /// - Parameters:
    ///   - feature: what Flux lacks, as the end of a sentence.
    ///   - usual: further values that pass, because they are what Flux does anyway.
    package mutating func refuseUnsupported(_ keys: String..., lacking feature: String, usual: [JSON] = []) {
        for key in keys {
            guard let value = json(key).value, !Self.unset.contains(value), !usual.contains(value) else { continue }
            refuse(key, code: "BASE_TYPE_INVALID", message: "This server has no \(feature).")
        }
    }

    private static let unset: [JSON] = [false, 0, "", [], [:]]
}
