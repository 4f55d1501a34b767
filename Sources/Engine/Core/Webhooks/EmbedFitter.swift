/// Makes embeds from another service's content. That service does not know our limits, so long texts are cut and bad links dropped.
package struct EmbedFitter {
    /// The characters that the message's embeds may still show.
    private var room = MessageLimits.embedCharacters

    /// The text within a limit and the room that is left; nil if nothing remains.
    mutating func text(_ text: String?, _ limit: Int) -> JSON? {
        let fitted = Self.cut(text, min(limit, room))
        room -= fitted?.unicodeScalars.count ?? 0
        return fitted.map(JSON.string)
    }

    mutating func author(_ name: String?, link: JSON?, icon: JSON?) -> JSON? {
        text(name, 256).map { JSON(members: ["name": $0, "url": Self.link(link), "icon_url": Self.link(icon)]) }
    }

    package static func cut(_ text: String?, _ limit: Int) -> String? {
        guard let text, limit > 0 else { return nil }
        let kept = Array(text.withoutSpaceAround.unicodeScalars.lazy.filter { $0 != "\0" }.prefix(limit + 1))
        guard !kept.isEmpty else { return nil }
        // Joining pieces and dropping NUL can make a character longer than any in the request.
        return String(String.UnicodeScalarView(kept.count > limit ? kept.prefix(limit - 1) + ["…"] : kept))
            .cuttingCharacters()
    }

    /// The address, if an embed may have it.
    static func link(_ address: JSON?) -> JSON? {
        var reader = BodyReader(["url": address ?? .null])
        return reader.link("url").json
    }

    /// A Markdown link, or the label alone where the address is none.
    package static func markdownLink(_ label: String, to address: JSON?) -> String {
        guard let address = link(address)?.stringValue else { return label }
        return
            "[\(label)](\(address.replacing("(", with: "%28").replacing(")", with: "%29").replacing(" ", with: "%20")))"
    }

    /// Text that Markdown shows as it is.
    package static func escaped(_ text: String) -> String {
        var escaped: [UInt8] = []
        for byte in text.utf8 {
            if markup.contains(byte) { escaped.append(UInt8(ascii: "\\")) }
            escaped.append(byte)
        }
        return String(decoding: escaped, as: UTF8.self)
    }

    private static let markup = Array("\\*_~`|[]<>".utf8)
}
