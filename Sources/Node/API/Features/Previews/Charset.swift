import Foundation

/// A text encoding of the web, which the C library's iconv converts.
struct Charset: Equatable {
    /// Its name for iconv.
    private let name: String

    private static let utf8 = Charset(name: "UTF-8")
    private static let western = Charset(name: "CP1252")

    /// Browsers read several labels as a larger encoding (WHATWG Encoding, 4.2). No other label reaches iconv, whose rare converters
    /// have had overflows.
    private static let labels: [String: String] = {
        let groups = [
            "UTF-8": "utf-8 utf8", "CP1252": "iso-8859-1 latin1 us-ascii ascii", "CP1254": "iso-8859-9",
            "CP874": "windows-874 tis-620 iso-8859-11", "KOI8-R": "koi8-r", "KOI8-U": "koi8-u",
            "CP932": "shift_jis shift-jis sjis x-sjis windows-31j", "EUC-JP": "euc-jp", "ISO-2022-JP": "iso-2022-jp",
            "GB18030": "gb18030 gbk gb2312", "BIG5-HKSCS": "big5 big5-hkscs", "CP949": "euc-kr ks_c_5601-1987",
        ]
        var labels: [String: String] = [:]
        for (name, group) in groups { for label in group.split(separator: " ") { labels[String(label)] = name } }
        for number in 1250...1258 { labels["windows-\(number)"] = "CP\(number)" }
        for number in [2, 3, 4, 5, 6, 7, 8, 10, 13, 14, 15, 16] { labels["iso-8859-\(number)"] = "ISO-8859-\(number)" }
        return labels
    }()

    private init(name: String) { self.name = name }

    /// Nil for a label that is not known.
    init?(_ label: String) {
        guard label.utf8.count <= 32, let name = Self.labels[label.lowercased()] else { return nil }
        self.name = name
    }

    /// A page as valid UTF-8. A byte order mark counts before the declaration. Without either, a page is UTF-8 if it can be, else Windows-1252.
    static func utf8(of bytes: [UInt8], declared: Charset?) -> [UInt8] {
        let marks: [([UInt8], Charset)] = [
            ([0xEF, 0xBB, 0xBF], .utf8), ([0xFF, 0xFE], Charset(name: "UTF-16LE")),
            ([0xFE, 0xFF], Charset(name: "UTF-16BE")),
        ]
        for (mark, charset) in marks where bytes.starts(with: mark) {
            return charset.convert(Array(bytes.dropFirst(mark.count)))
        }
        // The page may have been cut within a character.
        let whole = bytes.prefix(bytes.lastIndex { $0 < 0x80 } ?? 0)
        return (declared ?? (String(validating: whole, as: UTF8.self) == nil ? .western : .utf8)).convert(bytes)
    }

    /// Leaves out the bytes that the encoding does not have.
    private func convert(_ bytes: [UInt8]) -> [UInt8] {
        guard self != .utf8, let converter = iconv_open("UTF-8", name), Int(bitPattern: converter) != -1 else {
            return Array(String(decoding: bytes, as: UTF8.self).utf8)
        }
        defer { iconv_close(converter) }
        var source = bytes
        // No byte of these encodings makes more than three.
        var converted = [UInt8](repeating: 0, count: 3 * bytes.count)
        var (left, room) = (source.count, converted.count)
        // Safe: iconv moves each pointer within its buffer and counts down what remains. A byte is skipped only while one is left.
        source.withUnsafeMutableBytes { source in
            converted.withUnsafeMutableBytes { converted in
                var input = source.baseAddress?.assumingMemoryBound(to: CChar.self)
                var output = converted.baseAddress?.assumingMemoryBound(to: CChar.self)
                while left > 0, iconv(converter, &input, &left, &output, &room) == -1, left > 0 {
                    input = input?.successor()
                    left -= 1
                }
            }
        }
        return converted.dropLast(room)
    }
}
