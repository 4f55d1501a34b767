/// An event's JSON, cut into parts of which most stay the same when the state changes a little (protocol 10.10).
///
/// Values that change with every message are taken out of the text. The ids in the text choose where it is cut, so an inserted
/// object moves only the cuts near it. Nothing is parsed, and a key that is mistaken for another only costs bytes: the parts always add up
/// to the event.
package struct EventParts {
    /// Stands in the text for the next value. JSON cannot contain a raw form feed.
    static let placeholder: UInt8 = 0x0C
    static let separator = UInt8(ascii: ",")
    /// What a value adds to its part's size. Its real length would move the cuts whenever that changes.
    private static let valueSize = 16

    struct Pieces {
        var bytes: [UInt8] = []
        var ranges: [Range<Int>] = []

        mutating func cut() {
            let start = ranges.last?.upperBound ?? 0
            if start < bytes.count { ranges.append(start..<bytes.count) }
        }
    }

    private(set) var text = Pieces()
    private(set) var values = Pieces()

    /// - Parameter size: the average size of a part, in bytes.
    package init(_ json: [UInt8], size: Int) {
        text.bytes.reserveCapacity(json.count)
        // The buffer does not escape, and `split` reads only within its count.
        json.withUnsafeBufferPointer { split($0, half: size / 2) }
    }

    private mutating func split(_ json: UnsafeBufferPointer<UInt8>, half: Int) {
        let keys = KeyTable.shared
        // `shift` turns a position in the JSON into one in which all values have the same size.
        var (copied, shift, lastCut, lastID) = (0, 0, 0, 0)
        var recentIDs: UInt64 = 0
        // Eight bytes are read before each colon.
        var block = 8
        while block + 8 <= json.count {
            var colons = Self.colons(in: json.word(at: block))
            while colons != 0 {
                let start = block + colons.trailingZeroBitCount >> 3 + 1
                colons &= colons - 1
                guard let role = keys.role(of: json.word(at: start - 9)), start > copied else { continue }
                let position = start + shift
                if role == .id {
                    guard start + 19 <= json.count else { continue }
                    let id = (json.word(at: start + 3) ^ json.word(at: start + 11) &* 31) &* KeyTable.multiplier
                    // Roles and users repeat, so the last four ids decide together.
                    recentIDs = recentIDs << 16 &+ id
                    let gap = position - exchange(&lastID, with: position)
                    guard position - lastCut >= half, Int(recentIDs >> 48) * half < gap << 16 else { continue }
                }
                text.bytes.append(contentsOf: UnsafeBufferPointer(rebasing: json[copied..<start]))
                copied = start
                if role == .value {
                    while copied < json.count, Self.isInValue(json[copied]) { copied += 1 }
                    text.bytes.append(Self.placeholder)
                    values.bytes.append(contentsOf: UnsafeBufferPointer(rebasing: json[start..<copied]))
                    values.bytes.append(Self.separator)
                    shift += Self.valueSize - (copied - start)
                } else {
                    text.cut()
                    values.cut()
                    lastCut = position
                }
            }
            block += 8
        }
        text.bytes.append(contentsOf: UnsafeBufferPointer(rebasing: json[copied...]))
        text.cut()
        values.cut()
    }

    /// Sets the highest bit of each byte that is a colon.
    private static func colons(in word: UInt64) -> UInt64 {
        let low: UInt64 = 0x7F7F_7F7F_7F7F_7F7F
        let difference = word ^ 0x3A3A_3A3A_3A3A_3A3A
        return ~((difference & low) &+ low | difference | low)
    }

    /// Only ASCII, so that no character is cut in two.
    private static func isInValue(_ byte: UInt8) -> Bool { byte < 0x7B && byte != separator }
}

/// Recognises keys by the eight bytes before their colon.
private struct KeyTable: Sendable {
    enum Role {
        /// The text may be cut here.
        case id
        /// It is always cut here.
        case section
        case value
    }

    static var multiplier: UInt64 { 0x9E37_79B9_7F4A_7C15 }
    static let shared = KeyTable()

    private static let values = [
        "last_message_id", "last_seq", "epoch", "mention_count", "message_count", "total_message_sent", "member_count",
        "count", "version", "session_id", "resume_gateway_url", "nonce",
    ]
    private static let sections = [
        "guilds", "relationships", "read_state", "user_settings", "sessions", "users", "list_versions", "user_ids",
    ]

    private let id = Self.lastWord(of: #"   {"id""#) >> 24
    /// An open-addressing hash table.
    private var slots = [(word: UInt64, role: Role?)](repeating: (0, nil), count: 256)

    private init() {
        for name in Self.values + Self.sections {
            let word = Self.lastWord(of: ",\"\(name)\"")
            slots[index(of: word)] = (word, Self.values.contains(name) ? .value : .section)
        }
    }

    func role(of word: UInt64) -> Role? { word >> 24 == id ? .id : slots[index(of: word)].role }

    private func index(of word: UInt64) -> Int {
        var index = Int((word &* Self.multiplier) >> 56)
        while slots[index].word != 0, slots[index].word != word { index = (index + 1) & 255 }
        return index
    }

    private static func lastWord(of text: String) -> UInt64 { text.utf8.reduce(0) { $0 >> 8 | UInt64($1) << 56 } }
}

extension UnsafeBufferPointer<UInt8> {
    /// The eight bytes from `offset` on, which the caller keeps within the buffer. The first is the lowest.
    @inline(__always)
    func word(at offset: Int) -> UInt64 {
        UInt64(littleEndian: UnsafeRawBufferPointer(self).loadUnaligned(fromByteOffset: offset, as: UInt64.self))
    }
}
