extension JSON {
    /// The object with the members of `other` put over its own.
    public func overlaid(with other: JSON) -> JSON {
        .object((objectValue ?? JSONObject()).merging(other.objectValue ?? JSONObject()))
    }

    /// The object with only these members.
    public func keeping(_ keys: [String]) -> JSON {
        .object(JSONObject(keys.compactMap { key in self[key].map { JSONObject.Member(key: key, value: $0) } }))
    }

    /// The elements of a member; none if it is no array.
    public func elements(_ key: String) -> [JSON] { self[key]?.arrayValue ?? [] }
}
