import FluxCore

/// Reads the head and the messages of one JSON file of DiscordChatExporter, through a window of bounded size.
///
/// After a broken message it goes on at the next object that looks like a message.
struct ExportScanner {
    /// Returns the file's bytes in a range, fewer at its end.
    typealias Source = (Range<Int>) throws -> [UInt8]

    struct Place: Equatable {
        var offset = 0
        var line = 1
    }

    enum Item: Equatable {
        /// `isRepaired`: characters that cannot be stored were replaced.
        case message(JSON, at: Place, isRepaired: Bool)
        case broken(lines: ClosedRange<Int>)
        /// The file ends before its list does.
        case cutOff(line: Int)
    }

    /// Bytes of one message.
    static let valueLimit = 8 << 20
    /// Also bounds how often a byte is scanned in the search for the next message.
    private static let depthLimit = 24

    private(set) var place: Place
    private let source: Source
    private let end: Int
    private let valueLimit: Int
    private var window: [UInt8] = []
    private var windowStart = 0
    private var windowIsLast = false
    private var isOver = false

    init(from place: Place = Place(), to end: Int = .max, valueLimit: Int = Self.valueLimit, _ source: @escaping Source)
    {
        self.place = place
        self.end = end
        self.valueLimit = valueLimit
        self.source = source
    }

    /// Reads the members beside `messages` and stops before the first message. Nil if the file has no such list.
    mutating func readHead() throws -> JSON? {
        _ = try peek()
        place.offset += JSON.start(of: window)
        guard try take("{") else { return .none }
        var head = JSONObject()
        var list: Place?
        while let key = try value()?.json.stringValue, try take(":") {
            if key == "messages", try take("[") {
                list = place
                if head["guild"] != .none, head["channel"] != .none { break }
                // A tool has reordered the members.
                while try value() != nil {}
                guard try take("]") else { break }
            } else if let member = try value()?.json, ["guild", "channel", "exportedAt"].contains(key) {
                head[key] = member
            }
        }
        guard let list else { return .none }
        place = list
        return .object(head)
    }

    mutating func next() throws -> Item? {
        guard !isOver else { return nil }
        let isClosed = try take("]")
        let start = place
        if !isClosed, try peek() == UInt8(ascii: "{"), let found = try value() {
            return .message(found.json, at: start, isRepaired: found.isRepaired)
        }
        if try findMessage() { return .broken(lines: start.line...max(start.line, place.line - 1)) }
        isOver = true
        return isClosed ? nil : .cutOff(line: start.line)
    }

    private mutating func findMessage() throws -> Bool {
        while let byte = try peek() {
            let candidate = place
            if byte == UInt8(ascii: "{"), let json = try value()?.json {
                place = candidate
                if json["id"] != .none, json["author"] != .none { return true }
            }
            place.offset += 1
        }
        return false
    }

    /// Passes white space and commas. Afterwards the window holds the longest value that may begin there.
    private mutating func peek() throws -> UInt8? {
        while true {
            if place.offset < windowStart || !windowIsLast && place.offset + valueLimit > windowStart + window.count {
                windowStart = place.offset
                window = try source(windowStart..<max(windowStart, min(end, windowStart + 3 * valueLimit)))
                windowIsLast = window.count < 3 * valueLimit
            }
            guard place.offset - windowStart < window.count else { return nil }
            let byte = window[place.offset - windowStart]
            guard byte <= 0x20 || byte == 0x2C else { return byte }
            place.offset += 1
            if byte == 0x0A { place.line += 1 }
        }
    }

    private mutating func take(_ sign: Unicode.Scalar) throws -> Bool {
        guard try peek() == UInt8(ascii: sign) else { return false }
        place.offset += 1
        return true
    }

    /// Reads one value, or stays where it is.
    private mutating func value() throws -> (json: JSON, isRepaired: Bool)? {
        guard try peek() != nil, let extent = measure(from: place.offset - windowStart) else { return nil }
        guard let found = JSONRepair.read(Array(window[extent.range])) else { return nil }
        place = Place(offset: place.offset + extent.range.count, line: place.line + extent.lines)
        return found
    }

    /// Finds the end of a value by its quotes and brackets.
    private func measure(from start: Int) -> (range: Range<Int>, lines: Int)? {
        let stop = min(window.count, start + valueLimit)
        var (index, depth, lines, isInString) = (start, 0, 0, false)
        while index < stop {
            let byte = window[index]
            index += 1
            if byte == 0x5C {
                guard isInString else { return nil }
                index += 1
            } else if byte == 0x22 {
                isInString.toggle()
                if !isInString, depth == 0 { return (start..<index, lines) }
            } else if byte == 0x0A {
                guard !isInString else { return nil }
                lines += 1
            } else if !isInString {
                // Square and curly brackets differ in one bit.
                let (opens, closes) = (byte | 0x20 == 0x7B, byte | 0x20 == 0x7D)
                if depth == 0, closes || byte == 0x2C { return (start..<index - 1, lines) }
                depth += opens ? 1 : closes ? -1 : 0
                guard depth <= Self.depthLimit else { return nil }
                if closes, depth == 0 { return (start..<index, lines) }
            }
        }
        return nil
    }
}
