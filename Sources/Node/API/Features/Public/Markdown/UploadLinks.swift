/// Links to uploads in what people write. Whoever has such a link can read the file, whatever its channel and for as long as it exists.
enum UploadLinks {
    private static let marker = "/attachments/"

    /// The text with a replacement for each link to `/attachments/CHANNEL/FILE/…`. The host does not count, because a server has many
    /// names; only Discord's links stay.
    static func replacing(in text: String, with replacement: String) -> String {
        let source = MarkdownSource(bytes: Array(text.utf8))
        var result: [UInt8] = []
        var (copied, searched) = (0, 0)
        while let path = source.find(marker, in: searched..<source.count) {
            let channel = path + marker.utf8.count
            let slash = source.end(from: channel, while: MarkdownSource.isDigit)
            var start = path
            while start > searched, isInURL(source[start - 1]) { start -= 1 }
            searched = slash
            let origin = source.text(start..<path)
            guard slash > channel, source.character(slash) == "/", MarkdownSource.isDigit(source[slash + 1]),
                origin != "https://cdn.discordapp.com", origin != "https://media.discordapp.net"
            else { continue }
            result += source.bytes[copied..<start] + replacement.utf8
            copied = source.end(from: slash, while: isInURL)
            searched = copied
        }
        return copied == 0 ? text : String(decoding: result + source.bytes[copied...], as: UTF8.self)
    }

    private static func isInURL(_ byte: UInt8) -> Bool {
        MarkdownSource.isAlphanumeric(byte) || "-._~:/?#&=%+".utf8.contains(byte)
    }
}
