import HTTPTypes

extension HTTPFields {
    /// Whether the client says that it has the bytes of a tag already (RFC 9110 13.1.2).
    func hasCopy(tagged tag: String) -> Bool {
        self[values: .ifNoneMatch].flatMap { $0.split(separator: ",") }.contains { candidate in
            let candidate = candidate.filter { $0 != " " }
            return candidate == "*" || candidate == tag || candidate == "W/\(tag)"
        }
    }
}
