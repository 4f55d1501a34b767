import Foundation

/// A text encoding of the web, which the C library's iconv converts.
package struct Charset: Equatable {
    /// Its name for iconv.
    private let name: String

    private static let utf8 = Charset(name: "UTF-8")

    /// Browsers read several labels as a larger encoding (WHATWG Encoding, 4.2). No other label reaches iconv, whose rare converters
    /// have had overflows. Labels are compared without their punctuation.
    private static let labels: [String: String] = {
        let groups = [
            "UTF-8": "utf8 unicode11utf8", "CP1252": "iso88591 latin1 l1 cp819 usascii ascii",
            "CP1254": "iso88599 latin5", "CP874": "windows874 cp874 dos874 tis620 iso885911",
            "KOI8-R": "koi8r koi8 koi cskoi8r", "KOI8-U": "koi8u koi8ru", "IBM866": "ibm866 cp866 866",
            "MACINTOSH": "macintosh mac xmacroman", "MAC-CYRILLIC": "xmaccyrillic xmacukrainian",
            "ISO-8859-2": "latin2 l2", "ISO-8859-3": "latin3", "ISO-8859-4": "latin4", "ISO-8859-5": "cyrillic",
            "ISO-8859-6": "arabic", "ISO-8859-7": "greek", "ISO-8859-8": "hebrew iso88598i",
            "ISO-8859-10": "latin6", "ISO-8859-15": "latin9 l9",
            "CP932": "shiftjis sjis xsjis windows31j ms932 cp932 mskanji", "EUC-JP": "eucjp xeucjp",
            "ISO-2022-JP": "iso2022jp", "GB18030": "gb18030 gbk xgbk gb2312 gb231280 cp936 chinese",
            "BIG5-HKSCS": "big5 big5hkscs cnbig5 xxbig5", "CP949": "euckr ksc56011987 ksc5601 windows949 cp949 korean",
        ]
        var labels: [String: String] = [:]
        for (name, group) in groups { for label in group.split(separator: " ") { labels[String(label)] = name } }
        for number in 1250...1258 {
            for prefix in ["windows", "win", "cp", "xcp"] { labels["\(prefix)\(number)"] = "CP\(number)" }
        }
        for number in [2, 3, 4, 5, 6, 7, 8, 10, 13, 14, 15, 16] { labels["iso8859\(number)"] = "ISO-8859-\(number)" }
        return labels
    }()

    private init(name: String) { self.name = name }

    /// Nil for a label that is not known.
    package init?(_ label: String) {
        guard label.utf8.count <= 32, let name = Self.labels[label.lowercased().filter({ $0.isLetter || $0.isNumber })]
        else { return nil }
        self.name = name
    }

    /// The charset of a `Content-Type`. Only there can it be UTF-16: a page's own declaration is read as ASCII.
    package init?(header label: String) {
        switch label.lowercased() {
        case "utf-16", "utf-16le": self.init(name: "UTF-16")
        case "utf-16be": self.init(name: "UTF-16BE")
        default: self.init(label)
        }
    }

    /// A page in the declared encoding, or else in UTF-8.
    package static func text(of bytes: [UInt8], declared: Charset?) -> String {
        String(bytes: (declared ?? .utf8).convert(bytes), encoding: .utf8) ?? ""
    }

    /// Always valid UTF-8, because a page may be cut within a character. Leaves out the bytes that another encoding does not have.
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
