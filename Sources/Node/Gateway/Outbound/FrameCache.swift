import FluxRealtime
import NIOCore

/// The frames that a loop has written last. A connection with the same runs gets the same buffer, with only its own sequence numbers
/// written into it.
///
/// It is for connections without compression, of the newest API version. It has one entry for each mode and length of number.
final class FrameCache {
    /// Larger writes are rare, and would leave a large buffer behind (I8).
    static let byteLimit = Backlog.room

    /// This and the fields of an entry are unchecked, because nothing here calls code that could reach the cache.
    @exclusivity(unchecked) private var entries: [Entry] = []

    /// - Returns: the sealed frames; nil if they are too many, or their numbers differ in length. Whoever keeps the buffer makes the
    ///   next call copy it.
    func frames(of runs: WaitingRuns, isBatched: Bool) -> ByteBuffer? {
        guard !runs.isEmpty, runs.byteCount <= Self.byteLimit else { return nil }
        let digits = DispatchHead.digits(of: runs.sequences.lowerBound)
        guard digits == DispatchHead.digits(of: runs.sequences.upperBound - 1) else { return nil }
        if let entry = entries.first(where: { $0.digits == digits && $0.isBatched == isBatched }) {
            return entry.frames(of: runs)
        }
        let entry = Entry(digits: digits, isBatched: isBatched)
        entries.append(entry)
        return entry.frames(of: runs)
    }

    /// Releases the events. The buffers stay.
    func forget() {
        for entry in entries { entry.runs = WaitingRuns() }
    }

    private final class Entry {
        let digits: Int
        let isBatched: Bool
        @exclusivity(unchecked) var runs = WaitingRuns()
        @exclusivity(unchecked) private var output: OutboundFrames
        /// Where each sequence number begins. Empty until a second connection needs it.
        @exclusivity(unchecked) private var offsets: [Int] = []

        init(digits: Int, isBatched: Bool) {
            self.digits = digits
            self.isBatched = isBatched
            output = OutboundFrames(compression: nil, isBatched: isBatched)
        }

        func frames(of wanted: WaitingRuns) -> ByteBuffer {
            if wanted.hasSameRuns(as: runs) {
                if offsets.isEmpty { findOffsets() }
                renumber(from: wanted.sequences.lowerBound)
            } else {
                runs = wanted
                offsets.removeAll(keepingCapacity: true)
                output.buffer.clear()
                wanted.write(to: &output)
                output.seal()
            }
            return output.buffer
        }

        private func findOffsets() {
            let bytes = output.buffer.readableBytesView
            var (position, isFrameStart) = (0, true)
            runs.forEachEvent { event in
                if isFrameStart { position += WebSocketFrameHeader.byteCount(secondByte: bytes[position + 1]) }
                // In batch mode a bracket or a comma comes first.
                if isBatched { position += 1 }
                offsets.append(position + DispatchHead.sequenceOffset)
                position += DispatchHead.byteCount(of: event.kind, digits: digits) + event.body.count + 1
                guard isBatched else { return }
                isFrameStart = bytes[position] == UInt8(ascii: "]")
                if isFrameStart { position += 1 }
            }
        }

        /// Every write stays within an old number, because all numbers of this entry have the same length.
        private func renumber(from first: UInt64) {
            let offsets = offsets
            output.buffer.withUnsafeMutableReadableBytes { bytes in
                for (sequence, offset) in zip(first..., offsets) {
                    DispatchHead.write(
                        sequence, to: UnsafeMutableRawBufferPointer(rebasing: bytes[offset..<offset + digits]))
                }
            }
        }
    }
}
