import NIOCore

/// The arrival times of consecutive packets of a connection (draft-holmer-rmcat-transport-wide-cc-extensions-01, 3.1).
struct TransportFeedback: Equatable {
    /// A few bytes can claim 65,535 packets, so more than this are refused.
    static let packetLimit = 1_024

    private static let step: Microseconds = 250
    private static let referenceStep: Microseconds = 64_000

    var ssrc: UInt32
    var firstSequence: UInt16
    /// Counts the feedback packets.
    var number: UInt8
    /// On the receiver's clock; nil for a lost packet.
    var arrivals: [Microseconds?]

    func write(to buffer: inout ByteBuffer) {
        let reference = (arrivals.lazy.compactMap(\.self).first ?? 0) / Self.referenceStep
        let stamp = UInt32(truncatingIfNeeded: reference) << 8 | UInt32(number)
        buffer.writeMultipleIntegers(ssrc, firstSequence, UInt16(arrivals.count), stamp)
        var clock = reference * Self.referenceStep
        var deltas = ByteBuffer()
        for start in stride(from: 0, to: arrivals.count, by: 7) {
            // A chunk of seven symbols, each the size of its packet's delta.
            var chunk: UInt16 = 0xC000
            for case (let place, let arrival?) in arrivals[start...].prefix(7).enumerated() {
                let delta = Int16(clamping: (arrival - clock) / Self.step)
                clock += Int(delta) * Self.step
                let size =
                    if let small = UInt8(exactly: delta) { deltas.writeInteger(small) } else {
                        deltas.writeInteger(delta)
                    }
                chunk |= UInt16(size) << (12 - 2 * place)
            }
            buffer.writeInteger(chunk)
        }
        buffer.writeBuffer(&deltas)
    }
}

extension TransportFeedback {
    init?(_ body: ByteBuffer) {
        var rest = body
        guard let (ssrc, first, count, stamp) = rest.readMultipleIntegers(as: (UInt32, UInt16, UInt16, UInt32).self),
            count <= Self.packetLimit
        else { return nil }
        var symbols: [UInt16] = []
        while symbols.count < count {
            guard let chunk: UInt16 = rest.readInteger() else { return nil }
            switch chunk >> 14 {
            case 3: for shift in stride(from: 12, through: 0, by: -2) { symbols.append(chunk >> shift & 3) }
            case 2: for shift in (0..<14).reversed() { symbols.append(chunk >> shift & 1) }
            default: symbols += repeatElement(chunk >> 13, count: Int(min(chunk & 0x1FFF, count)))
            }
        }
        self.init(ssrc: ssrc, firstSequence: first, number: UInt8(truncatingIfNeeded: stamp), arrivals: [])
        var clock = Int(stamp >> 8) * Self.referenceStep
        for symbol in symbols.prefix(Int(count)) {
            let delta: Int? =
                switch symbol {
                case 0: 0
                case 1: rest.readInteger(as: UInt8.self).map(Int.init)
                case 2: rest.readInteger(as: Int16.self).map(Int.init)
                default: nil
                }
            guard let delta else { return nil }
            clock += delta * Self.step
            arrivals.append(symbol == 0 ? nil : clock)
        }
    }
}
