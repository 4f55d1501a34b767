/// An encoder's video since its last key frame, so that a viewer can begin at any time. The key frame before that stays too, for
/// the viewers who have only a part of it.
///
/// It never holds more than its limit. Beyond that it keeps the key frame, as a still picture, and the newest packets, for the viewers
/// who are already watching.
struct KeyFrameCache {
    struct Packet {
        var timestamp: UInt32
        var marker: Bool
        /// Nil for padding.
        var payload: VideoPayload?

        /// Bytes of memory. The constant is for the table and the allocations.
        fileprivate var cost: Int { (payload?.allocatedBytes ?? 0) + 256 }
    }

    /// The packets that outlast an overflow. They need less than half of the smallest limit.
    private static let newest = 512

    /// Bytes of memory.
    var limit: Int { didSet { trim() } }
    private(set) var cost = 0
    /// The first packet of the latest key frame.
    private(set) var keyFrame: (sequence: Int, timestamp: UInt32)?
    private(set) var highest = Int.min
    /// Packets since the key frame were dropped for the limit.
    private(set) var hasOverflowed = false
    /// The first packet since the key frame that has not come, and since when later ones wait behind it.
    private var awaited: (sequence: Int, since: Microseconds?) = (0, nil)
    private var packets: [Int: Packet] = [:]
    /// A key frame has sequence parameters and a key slice. Repairs may bring them in any order.
    private var parameters: (sequence: Int, timestamp: UInt32)?
    private var keySliceTimestamp: UInt32?

    init(limit: Int) { self.limit = limit }

    subscript(sequence: Int) -> Packet? { packets[sequence] }

    /// Whether a packet since the key frame has been missing for so long that no repair will come.
    func hasLoss(at now: Microseconds) -> Bool { !hasOverflowed && now - (awaited.since ?? now) > 1_000_000 }

    mutating func add(_ packet: Packet, sequence: Int, at now: Microseconds) {
        guard sequence >= keyFrame?.sequence ?? .min, packets[sequence] == nil else { return }
        (packets[sequence], cost, highest) = (packet, cost + packet.cost, max(highest, sequence))
        if packet.payload?.keyFrameHeight != nil,
            packet.timestamp != parameters?.timestamp || sequence < parameters?.sequence ?? .min
        {
            parameters = (sequence, packet.timestamp)
        }
        if packet.payload?.hasKeySlice == true { keySliceTimestamp = packet.timestamp }
        if let parameters, parameters.timestamp == keySliceTimestamp, parameters.sequence > keyFrame?.sequence ?? .min {
            let former = keyFrame?.timestamp
            (keyFrame, hasOverflowed, awaited) = (parameters, false, (parameters.sequence, nil))
            keep { $0 >= parameters.sequence || $1.timestamp == former }
        }
        if keyFrame != nil {
            while packets[awaited.sequence] != nil { awaited = (awaited.sequence + 1, nil) }
            if awaited.sequence < highest { awaited.since = awaited.since ?? now }
        }
        trim()
    }

    private mutating func trim() {
        guard cost > limit else { return }
        let (oldest, still) = (highest - Self.newest, keyFrame?.timestamp)
        hasOverflowed = true
        keep { $0 > oldest || $1.timestamp == still }
        // There must be room afterwards, or each further packet would cost a pass over all.
        if cost > limit * 3 / 4 { keep { sequence, _ in sequence > oldest } }
    }

    private mutating func keep(where isKept: (Int, Packet) -> Bool) {
        packets = packets.filter { isKept($0.key, $0.value) }
        cost = packets.values.reduce(0) { $0 + $1.cost }
    }
}
