import FluxCore

/// Writes several JSON documents that have most of their parts in common. Each part is stored once, and a document is a list of ranges.
struct SharedJSON {
    enum Part {
        case guild, sounds
        case channel(ChannelID)
        case member(UserID)
        case presence(UserID)

        /// An id alone is hashed much faster than a case with an id.
        fileprivate var key: (table: Int, id: Snowflake) {
            switch self {
            case .guild: (0, Snowflake(0))
            case .sounds: (0, Snowflake(1))
            case .channel(let id): (1, id)
            case .member(let id): (2, id)
            case .presence(let id): (3, id)
            }
        }
    }

    private(set) var bytes: [UInt8] = []
    /// Each begins with a comma, so that the neighbours in a list join into one range.
    private var parts: [[Snowflake: Range<Int>]] = [[:], [:], [:], [:]]
    private var document: [Range<Int>] = []
    private var needsComma = false

    /// Adds text that ends with an opening bracket.
    mutating func begin(_ text: String) {
        extend(by: store(text.utf8))
        needsComma = false
    }

    /// Adds a closing bracket.
    mutating func end(_ text: String) {
        needsComma = false
        extend(by: store(text.utf8))
    }

    /// Adds a value, or fields, that only this document has.
    mutating func add(_ write: (inout JSONWriter) -> Void) {
        extend(by: store(JSONWriter.encode(write)))
    }

    /// Adds a value, or fields, that are the same in every document. Only the first one calls `encode`.
    mutating func add(_ part: Part, _ encode: () -> [UInt8]?) {
        let (table, id) = part.key
        if let known = parts[table][id] { return extend(by: known) }
        guard let encoded = encode() else { return }
        let range = store(encoded)
        parts[table][id] = range
        extend(by: range)
    }

    /// Returns the document that was written, and begins the next.
    mutating func finish() -> [Range<Int>] {
        needsComma = false
        return exchange(&document, with: [])
    }

    private mutating func store(_ encoded: some Collection<UInt8>) -> Range<Int> {
        let start = bytes.count
        bytes.append(UInt8(ascii: ","))
        bytes.append(contentsOf: encoded)
        return start..<bytes.count
    }

    private mutating func extend(by stored: Range<Int>) {
        let range = exchange(&needsComma, with: true) ? stored : stored.dropFirst()
        if let last = document.last, last.upperBound == range.lowerBound {
            document[document.count - 1] = last.lowerBound..<range.upperBound
        } else {
            document.append(range)
        }
    }
}
