/// The last packets of a video that one receiver was sent.
struct RetransmissionBuffer {
    struct Packet {
        var header: RTPHeader
        var payload: VideoPayload?
        fileprivate var repeats = 0
        fileprivate var nextRepeat: Microseconds = 0
    }

    /// Over a second of the largest stream.
    private static let size = 1_024
    private static let repeatLimit = 4

    private var packets: [Packet?] = []

    mutating func keep(_ header: RTPHeader, _ payload: VideoPayload?) {
        if packets.isEmpty { packets = Array(repeating: nil, count: Self.size) }
        packets[Int(header.sequence) % Self.size] = Packet(header: header, payload: payload)
    }

    /// Whether a packet has had all its repeats, and the last one has had time to arrive.
    func hasGivenUp(_ sequence: UInt16, at now: Microseconds) -> Bool {
        guard !packets.isEmpty, let packet = packets[Int(sequence) % Self.size] else { return false }
        return packet.header.sequence == sequence && packet.repeats == Self.repeatLimit && now >= packet.nextRepeat
    }

    /// The packet, if it is still kept, its last repeat has had time to arrive, and the budget has room for it.
    mutating func take(_ sequence: UInt16, roundTrip: Microseconds, budget: inout BitrateLimit, at now: Microseconds)
        -> Packet?
    {
        let place = Int(sequence) % Self.size
        guard !packets.isEmpty, var packet = packets[place], packet.header.sequence == sequence,
            packet.repeats < Self.repeatLimit, now >= packet.nextRepeat,
            budget.admits(bytes: packet.payload?.byteCount ?? 0, at: now)
        else { return nil }
        // A browser asks once in its own measure of the round trip, which may be a little shorter.
        (packet.repeats, packet.nextRepeat) = (packet.repeats + 1, now + roundTrip * 3 / 4)
        packets[place] = packet
        return packet
    }
}
