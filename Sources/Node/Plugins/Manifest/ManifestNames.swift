import FluxCore

extension ChannelKind {
    private static let named: [(name: String, value: ChannelKind)] = [
        ("text", .text), ("voice", .voice), ("category", .category), ("announcement", .news), ("stage", .stage),
        ("forum", .forum), ("media", .media),
    ]

    /// Reads a name, or Discord's number.
    static func read(_ node: ManifestNode) throws(PluginProblem) -> ChannelKind {
        if let kind = node.json.coercedInt.flatMap(ChannelKind.init(rawValue:)) { return kind }
        return try node.one(of: named)
    }
}
