/// Translates the body of a Slack incoming webhook into that of ours.
public enum SlackPayload {
    /// Unicode scalar values of a text, as on Slack. The message's own is refused beyond it, and the others are cut.
    private static let textLimit = 40_000

    /// - Parameter contentLimit: the most characters of a message's text.
    public static func message(_ payload: JSON, contentLimit: Int) throws(APIError) -> JSON {
        var reader = BodyReader(payload)
        let text = reader.string("text", length: 0...textLimit).value
        let attachments = reader.list("attachments", count: 0...100).value ?? []
        let blocks = reader.list("blocks", count: 0...50).value ?? []
        try reader.finish()
        // Beside blocks, Slack uses the text for notifications only.
        let content = self.text(ofBlocks: blocks) ?? text.map { markdown($0) }
        var fitter = EmbedFitter()
        let embeds = attachments.prefix(MessageLimits.embeds).map { embed($0, &fitter) }
        // By bytes, because searching a `String` is quadratic in a row of flags.
        let tags = Array((text ?? "").utf8).split(separator: UInt8(ascii: "<"), omittingEmptySubsequences: false)
        let callsEveryone = tags.dropFirst().contains { tag in
            ["!everyone", "!channel", "!here"].contains { tag.starts(with: $0.utf8) }
        }
        return JSON(members: [
            "content": EmbedFitter.cut(content, contentLimit).map(JSON.string), "embeds": .array(embeds),
            "username": EmbedFitter.cut(payload["username"]?.stringValue, Webhook.nameLength.upperBound).map(
                JSON.string),
            "avatar_url": EmbedFitter.link(payload["icon_url"]),
            "allowed_mentions": ["parse": callsEveryone ? ["users", "everyone"] : ["users"]],
        ])
    }

    private static func embed(_ attachment: JSON, _ fitter: inout EmbedFitter) -> JSON {
        var embed = JSONObject()
        embed["title"] = fitter.text(text(attachment["title"]), 256)
        embed["author"] = fitter.author(
            text(attachment["author_name"]), link: attachment["author_link"], icon: attachment["author_icon"])
        let blocks = text(ofBlocks: attachment["blocks"]?.arrayValue ?? [])
        embed["description"] = fitter.text(
            lines([text(attachment["pretext"]), text(attachment["text"]), blocks]), 4096)
        let fields = (attachment["fields"]?.arrayValue ?? []).prefix(25).map { field -> JSON in
            let name = fitter.text(text(field["title"]), 256) ?? ""
            let value = fitter.text(text(field["value"]), 1024) ?? ""
            return ["name": name, "value": value, "inline": .bool(field["short"] == true)]
        }
        if !fields.isEmpty { embed["fields"] = .array(fields) }
        embed["image"] = EmbedFitter.link(attachment["image_url"]).map { ["url": $0] }
        if embed.isEmpty { embed["description"] = fitter.text(text(attachment["fallback"]), 4096) }
        embed["thumbnail"] = EmbedFitter.link(attachment["thumb_url"]).map { ["url": $0] }
        embed["url"] = EmbedFitter.link(attachment["title_link"])
        embed["footer"] = fitter.text(text(attachment["footer"]), 2048).map {
            JSON(members: ["text": $0, "icon_url": EmbedFitter.link(attachment["footer_icon"])])
        }
        embed["color"] = attachment["color"]?.stringValue.flatMap(colour).map { JSON($0) }
        embed["timestamp"] = attachment["ts"].flatMap(moment).map { .string($0.iso8601) }
        return .object(embed)
    }

    private static func colour(_ name: String) -> Int? {
        if let named = ["good": 0x2E_B886, "warning": 0xDA_A038, "danger": 0xA3_0200][name] { return named }
        let digits = name.drop { $0 == "#" }
        guard digits.count == 3 || digits.count == 6, digits.allSatisfy(\.isHexDigit) else { return nil }
        return Int(digits.count == 3 ? String(digits.flatMap { [$0, $0] }) : String(digits), radix: 16)
    }

    private static func moment(_ json: JSON) -> Timestamp? {
        guard let seconds = json.doubleValue ?? json.stringValue.flatMap({ Double($0) }), (0..<1e11).contains(seconds)
        else { return nil }
        return Timestamp(microseconds: Int64(seconds) * 1_000_000)
    }

    /// The words of header, section and context blocks. Other blocks are left out.
    private static func text(ofBlocks blocks: [JSON]) -> String? {
        lines(
            blocks.prefix(50).map { block in
                let own = text(block["text"]?["text"])
                let parts = (block["fields"] ?? block["elements"])?.arrayValue ?? []
                return switch block["type"]?.stringValue {
                case "header": own.map { "**\($0)**" }
                case "section", "context": lines([own] + parts.prefix(50).map { text($0["text"]) })
                default: nil
                }
            })
    }

    private static func lines(_ parts: [String?]) -> String? {
        let present = parts.compactMap(\.self).filter { !$0.isEmpty }
        return present.isEmpty ? nil : present.joined(separator: "\n")
    }

    private static func text(_ json: JSON?) -> String? {
        if case .number? = json, let json { return String(decoding: json.encoded(), as: UTF8.self) }
        return json?.stringValue.map(markdown)
    }

    /// Rewrites Slack's `<address|label>` and `<!here>`, and its three entities.
    private static func markdown(_ text: String) -> String {
        let pieces = Substring(text.unicodeScalars.prefix(textLimit)).split(
            separator: "<", omittingEmptySubsequences: false)
        var result = String(pieces[0])
        for piece in pieces.dropFirst() {
            if let end = piece.firstIndex(of: ">"), let rewritten = bracketed(piece[..<end]) {
                result += rewritten + piece[end...].dropFirst()
            } else {
                result += "<" + piece
            }
        }
        return unescaped(result)
    }

    /// By bytes, because joined labels can form a character of any length.
    private static func unescaped(_ text: String) -> String {
        var bytes: [UInt8] = []
        var rest = Array(text.utf8)[...]
        while let index = rest.firstIndex(of: UInt8(ascii: "&")) {
            bytes += rest[..<index]
            let (entity, sign) = entities.first { rest[index...].starts(with: $0.0.utf8) } ?? ("&", "&")
            bytes += sign.utf8
            rest = rest[(index + entity.utf8.count)...]
        }
        return String(decoding: bytes + rest, as: UTF8.self)
    }

    private static let entities = [("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&")]

    private static func bracketed(_ inside: Substring) -> String? {
        let parts = inside.split(separator: "|", maxSplits: 1).map(String.init)
        guard let target = parts.first else { return nil }
        if target == "!here" { return "@here" }
        if target == "!channel" || target == "!everyone" { return "@everyone" }
        guard parts.count == 2 else { return EmbedFitter.link(.string(target))?.stringValue }
        return EmbedFitter.markdownLink(EmbedFitter.escaped(parts[1]), to: .string(target))
    }
}
