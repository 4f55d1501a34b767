/// Addresses in embeds and components. A click on one must run nothing, so each names a scheme that is known to be harmless.
extension BodyReader {
    /// The address of a page.
    mutating func link(
        _ key: String, length: Int = MessageLimits.address, schemes: [String] = ["http", "https"]
    ) -> BodyField<String> {
        let field = string(key, length: 0...length)
        guard let address = field.value?.withoutSpaceAround else { return field }
        // By scalars, because comparing a `Character` normalises it.
        let parts = address.unicodeScalars.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
        let scheme = parts.count == 2 ? String(parts[0]).lowercased() : ""
        guard schemes.contains(where: scheme.hasSameBytes) else {
            let choices = schemes.map { "'\($0)'" }.joined(separator: ", ")
            refuse(
                key, code: "URL_TYPE_INVALID_SCHEME",
                message: "Scheme \"\(scheme)\" is not supported. Scheme must be one of (\(choices)).")
            return .absent
        }
        let rest = parts[1]
        let host = rest.dropFirst(2).prefix { $0 != "/" && $0 != "?" && $0 != "#" }
        // The name of a file stands in the place of the host, and may have spaces.
        let isPlainHost = scheme == "attachment" || !host.contains(where: \.properties.isWhitespace)
        guard rest.starts(with: "//".unicodeScalars), !host.isEmpty, isPlainHost,
            !address.utf8.contains(where: { $0 < 0x20 })
        else {
            refuse(key, code: "URL_TYPE_INVALID_URL", message: "Not a well formed URL.")
            return .absent
        }
        return .value(address)
    }

    /// The address of a page that need not be there. An empty one is none: templates leave it so.
    mutating func optionalLink(_ key: String) -> BodyField<String> {
        isBlank(key) ? .null : link(key)
    }

    /// The same for a picture.
    mutating func optionalMedia(_ key: String) -> BodyField<String> {
        isBlank(key) ? .null : media(key)
    }

    /// The address of a picture: of one on the web, or `attachment://` and the name of a file of the message.
    mutating func media(_ key: String) -> BodyField<String> {
        link(key, schemes: ["http", "https", "attachment"])
    }
}
