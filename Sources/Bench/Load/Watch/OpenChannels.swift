/// The channels that a person has open, by their slots in the session, and which of them the server has confirmed as watched
/// (protocol 10.7). One change is in flight at a time.
struct OpenChannels: Equatable {
    private(set) var wanted: [Int]
    private(set) var confirmed: [Int]
    /// The nonce of the op 102 that has no WATCH_ACK yet.
    private(set) var awaited: String?
    private var changes = 0

    init(_ slots: [Int]) { (wanted, confirmed) = (slots, slots) }

    mutating func replace(with slots: [Int]) {
        changes += 1
        (wanted, awaited) = (slots, String(changes))
    }

    /// The wanted channels are watched from here on. - Returns: those that were not before.
    @discardableResult
    mutating func confirm() -> [Int] {
        let added = wanted.filter { !confirmed.contains($0) }
        (confirmed, awaited) = (wanted, nil)
        return added
    }
}
