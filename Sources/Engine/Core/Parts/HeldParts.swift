/// A client's side of protocol 10.10, for one kind of event. The load generator and the simulator use it.
package struct HeldParts: Sendable {
    private let seed: Int
    private let keepsContent: Bool
    /// Each is a hash, followed by the content if that is kept.
    private var parts: [String] = []
    /// What the last claim named, once an event has answered it.
    private var claimed: [String] = []

    package init(seed: UInt64, keepsContent: Bool) {
        self.seed = Int(seed & (1 << 53 - 1))
        self.keepsContent = keepsContent
    }

    package var claim: JSON {
        ["seed": JSON(seed), "nonce": 1, "hashes": .string(parts.prefix(PartsClaim.limit).map(Self.hash).joined())]
    }

    /// Takes the `d` of an event that answers `claim`.
    /// - Parameter adding: whether an earlier event has answered the same claim, whose parts stay.
    /// - Returns: the event's own `d`, or only its new text if no content is kept. Nil if it is not in parts, or malformed.
    package mutating func take(_ d: JSON, adding: Bool = false) -> [UInt8]? {
        if !adding { claimed = parts }
        guard let text = resolve(d["parts"]?["text"]), let values = resolve(d["parts"]?["values"]) else { return nil }
        parts = (adding ? parts : []) + (keepsContent ? text + values : (text + values).map(Self.hash))
        guard keepsContent else { return Self.content(of: text) }
        let between = Self.content(of: text).split(separator: EventParts.placeholder, omittingEmptySubsequences: false)
        let fillings = Self.content(of: values).split(separator: EventParts.separator, omittingEmptySubsequences: false)
        guard between.count == fillings.count else { return nil }
        return zip(between, fillings).reduce(into: [UInt8]()) { whole, pair in
            whole += pair.0
            whole += pair.1
        }
    }

    private func resolve(_ entries: JSON?) -> [String]? {
        guard let entries = entries?.arrayValue else { return nil }
        var found: [String] = []
        for entry in entries {
            if let part = entry.stringValue {
                found.append(part)
                continue
            }
            guard let run = entry.arrayValue?.compactMap(\.intValue), run.count == 2, claimed.indices.contains(run[0]),
                (0...claimed.count - run[0]).contains(run[1])
            else { return nil }
            found += claimed[run[0]..<run[0] + run[1]]
        }
        return found
    }

    private static func hash(of part: String) -> String {
        String(decoding: part.utf8.prefix(PartsClaim.hashLength), as: UTF8.self)
    }

    private static func content(of parts: [String]) -> [UInt8] {
        parts.reduce(into: []) { $0 += Array($1.utf8).dropFirst(PartsClaim.hashLength) }
    }
}
