/// The field errors of a refused body (protocol 3.5, code 50035).
public struct FormErrors: Sendable, Equatable {
    /// One complaint about one field.
    public struct Entry: Sendable, Equatable {
        /// The way to the field from the body's root; list positions in decimal.
        public var path: [String]
        /// A constant for programs, such as `BASE_TYPE_BAD_LENGTH`.
        public var code: String
        /// A sentence for people.
        public var message: String

        public init(path: [String], code: String, message: String) {
            self.path = path
            self.code = code
            self.message = message
        }
    }

    /// The most complaints that are kept: a small body can hold a mistake in every few bytes.
    public static let limit = 100

    /// The first `limit` complaints.
    public var entries: [Entry] {
        didSet { if entries.count > Self.limit { entries.removeLast(entries.count - Self.limit) } }
    }

    public init(_ entries: [Entry] = []) {
        self.entries = Array(entries.prefix(Self.limit))
    }

    /// Whether nothing is wrong.
    public var isEmpty: Bool {
        entries.isEmpty
    }

    /// Whether further complaints are dropped, so that reading on is of no use.
    public var isFull: Bool {
        entries.count >= Self.limit
    }

    /// A path that the sender has chosen, cut to a size that is safe to send back.
    static func shortened(_ path: [String]) -> [String] {
        path.prefix(16).map { String(String.UnicodeScalarView($0.unicodeScalars.prefix(64))) }
    }

    /// Adds a complaint.
    public mutating func add(_ path: [String], code: String, message: String) {
        entries.append(Entry(path: path, code: code, message: message))
    }

    /// Throws the error that carries these complaints, if there are any.
    public func check() throws(APIError) {
        if !isEmpty { throw .form(self) }
    }

    /// Writes the nested object, in the shape of the body: `{"field": {"_errors": [{"code", "message"}]}}`.
    public func write(to writer: inout JSONWriter) {
        Self.write(entries[...].map { ($0.path[...], $0) }, to: &writer)
    }

    private static func write(_ entries: [(path: ArraySlice<String>, entry: Entry)], to writer: inout JSONWriter) {
        writer.beginObject()
        let here = entries.filter { $0.path.isEmpty }
        if !here.isEmpty {
            writer.objects("_errors", of: here.map(\.entry)) { entry, writer in
                writer.field("code", entry.code)
                writer.field("message", entry.message)
            }
        }
        var order: [String] = []
        var groups: [String: [(path: ArraySlice<String>, entry: Entry)]] = [:]
        for (path, entry) in entries {
            guard let head = path.first else { continue }
            if groups[head] == nil { order.append(head) }
            groups[head, default: []].append((path.dropFirst(), entry))
        }
        for name in order {
            writer.key(escaping: name)
            write(groups[name] ?? [], to: &writer)
        }
        writer.endObject()
    }
}
