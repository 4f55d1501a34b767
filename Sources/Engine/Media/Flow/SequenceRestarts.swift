/// Makes one unbroken stream out of a bot's packets, whose numbers may begin again with each song (compare RFC 3550, A.1).
///
/// A packet whose number was seen already, or is far from the newest, is held back. Three of those in a row are a restart, and all pass.
/// Browsers need none of this, because SRTP refuses a number that was used before.
struct SequenceRestarts {
    private static let run = 3
    /// Ten seconds of sound. A shorter jump forward is a loss.
    private static let jumpLimit = 500

    /// In the numbers that are passed on.
    private var newest: (sequence: UInt16, timestamp: UInt32, at: Microseconds)?
    /// Bit n is set if the packet n before the newest has not come.
    private var missing: UInt64 = 0
    private var offset: (sequence: UInt16, timestamp: UInt32) = (0, 0)
    private var held: [RTPPacket] = []

    /// Renumbers a packet that continues the stream. Otherwise it returns false, and the packet goes to `hold`.
    mutating func accept(_ header: inout RTPHeader, at now: Microseconds) -> Bool {
        let sequence = header.sequence &+ offset.sequence
        let step = newest.map { Int(Int16(bitPattern: sequence &- $0.sequence)) } ?? 1
        if step > 0 {
            guard step <= Self.jumpLimit else { return false }
            missing = ~((~missing << step) | 1)
            closeJump(to: header.timestamp, at: now)
            newest = (sequence, header.timestamp &+ offset.timestamp, now)
            if !held.isEmpty { held = [] }
        } else {
            let bit: UInt64 = 1 << -step
            guard missing & bit != 0 else { return false }
            missing &= ~bit
        }
        (header.sequence, header.timestamp) = (sequence, header.timestamp &+ offset.timestamp)
        return true
    }

    /// - Returns: the held packets, renumbered, if this one shows that the sender has started over.
    mutating func hold(_ packet: RTPPacket, at now: Microseconds) -> [RTPPacket] {
        let step = held.last.map { Int(packet.header.sequence &- $0.header.sequence) } ?? 1
        // The run may have a duplicate or a loss of its own.
        if step > Self.run { held = [] }
        if step > 0 { held.append(packet) }
        guard held.count == Self.run, let newest else { return [] }
        var packets = held
        offset.sequence = newest.sequence &+ 1 &- packets[0].header.sequence
        for index in packets.indices { _ = accept(&packets[index].header, at: now) }
        return packets
    }

    /// Timestamps may begin again too, and a browser discards sound from the past.
    private mutating func closeJump(to timestamp: UInt32, at now: Microseconds) {
        guard let newest else { return }
        // Whole frames of 20 ms, as recorders expect.
        let frames = max(1, (now - newest.at) / 20_000)
        let step = Int(Int32(bitPattern: timestamp &+ offset.timestamp &- newest.timestamp))
        guard step <= 0 || step > (frames + Self.jumpLimit) * 960 else { return }
        offset.timestamp = newest.timestamp &+ UInt32(truncatingIfNeeded: frames * 960) &- timestamp
    }
}
