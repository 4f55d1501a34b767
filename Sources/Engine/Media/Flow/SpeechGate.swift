import NIOCore

/// Turns a microphone into what bots expect from Discord: packets while somebody speaks, then five frames of silence, then nothing.
///
/// A silent browser keeps sending a packet or two every 400 ms, and a recorder that waits for their end would wait for ever.
struct SpeechGate {
    typealias Packet = (frame: AudioFrame, sequence: Int)

    static let silence = ByteBuffer(bytes: [0xF8, 0xFF, 0xFE])
    /// In decibels below full scale.
    private static let quiet: UInt8 = 60
    private static let hold: Microseconds = 200_000

    private var isOpen = false
    private var offset = 0
    /// The frames of silence take time that the sender may not have counted.
    private var delay: UInt32 = 0
    /// Bots send such frames themselves, and so does Opus for digital silence.
    private var owedSilence = 0
    private var newest: Packet = (AudioFrame(timestamp: 0, sound: ByteBuffer()), 0)
    private var heardAt: Microseconds = 0
    private var loudAt: Microseconds = 0
    /// The last frame while the gate is closed, if it was loud.
    private var onset: Packet?

    /// The packets to send. - Parameter level: as in RFC 6464. A sender that does not say ends its speech by itself.
    mutating func take(_ frame: AudioFrame, sequence: Int, level: UInt8?, at now: Microseconds) -> [Packet] {
        let isLoud = level.map { $0 & 0x7F < Self.quiet && frame.sound.readableBytes > 3 } ?? true
        var packets: [Packet] = [(frame, sequence)]
        heardAt = now
        if isLoud { loudAt = now }
        if !isOpen {
            let former = onset
            onset = isLoud ? (frame, sequence) : nil
            // One loud frame alone is a sample of the room's noise.
            if level != nil {
                guard isLoud, let former, frame.timestamp &- former.frame.timestamp <= 2_880 else { return [] }
                packets.insert(former, at: 0)
            }
            (isOpen, onset, offset) = (true, nil, newest.sequence + 1 - packets[0].sequence)
            let overlap = Int32(bitPattern: newest.frame.timestamp &+ 960 &- packets[0].frame.timestamp &- delay)
            if (1...4_800).contains(overlap) { delay &+= UInt32(overlap) }
        } else if now - loudAt > Self.hold {
            return close()
        }
        for index in packets.indices {
            packets[index].sequence += offset
            packets[index].frame.timestamp &+= delay
            guard packets[index].sequence > newest.sequence else { continue }
            newest = packets[index]
            owedSilence = newest.frame.sound == Self.silence ? max(0, owedSilence - 1) : 5
        }
        return packets
    }

    /// Ends speech whose packets have stopped. Libraries see an end after 100 ms, so after quiet frames the silence comes sooner.
    mutating func tick(at now: Microseconds) -> [Packet] {
        now - heardAt > (loudAt == heardAt ? Self.hold : 40_000) && now - loudAt > Self.hold / 2 ? close() : []
    }

    mutating func close() -> [Packet] {
        defer { (isOpen, owedSilence) = (false, 0) }
        return (0..<owedSilence).map { _ in
            newest = (AudioFrame(timestamp: newest.frame.timestamp &+ 960, sound: Self.silence), newest.sequence + 1)
            return newest
        }
    }
}
