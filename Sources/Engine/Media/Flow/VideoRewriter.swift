/// Makes one receiver's video out of a sender's layers. It drops temporal layers, and closes the gaps in all numbers.
struct VideoRewriter {
    static let allLayers = 3
    /// Dropped packets that are remembered, to number the repairs between them.
    private static let memory = 512

    /// The highest temporal layer to forward, from the next frame on at which a decoder can follow.
    var wantedLayer = allLayers
    private var layer = allLayers
    private var lastChange: (timestamp: UInt32, formerLayer: Int)?
    private var numbers = Renumbering(clockRate: 90_000)
    private var pictures = PictureRenumbering()
    private var newest: (sequence: Int, timestamp: UInt32) = (0, 0)
    /// The dropped packets by their sender's numbers, each with the totals up to it.
    private var dropped: [(sequence: Int, packets: Int, frames: UInt16)] = []
    private var droppedTimestamp: UInt32?

    var timestampOffset: UInt32 { numbers.timestampOffset }

    /// Switches to the stream whose key frame begins with this packet.
    mutating func follow(_ payload: VideoPayload, sequence: Int, timestamp: UInt32, at now: Microseconds) {
        numbers.follow(sequence, timestamp: timestamp, at: now)
        if case .vp8(let vp8) = payload { pictures.follow(vp8) }
        (layer, lastChange, newest) = (wantedLayer, nil, (sequence - 1, timestamp))
        (dropped, droppedTimestamp) = ([(sequence - 1, 0, 0)], nil)
    }

    /// The packet for the receiver; nil if it is dropped. Without a payload it only fills its number.
    mutating func map(_ payload: VideoPayload?, sequence: Int, timestamp: UInt32, at now: Microseconds)
        -> (sequence: UInt16, timestamp: UInt32, payload: VideoPayload?)?
    {
        guard let before = dropped.last(where: { $0.sequence < sequence }) else { return nil }
        var payload = payload
        if sequence <= newest.sequence {
            // A late packet's number has been left open, so the receiver needs something there.
            if payload?.temporalLayer ?? 0 > layer(at: timestamp) { payload = nil }
        } else {
            newest.sequence = sequence
            if let payload, timestamp != newest.timestamp { beginFrame(payload, timestamp: timestamp) }
            if payload?.temporalLayer ?? 0 > layer {
                if dropped.count == Self.memory { dropped.removeFirst(Self.memory / 2) }
                dropped.append((sequence, before.packets + 1, before.frames &+ (timestamp == droppedTimestamp ? 0 : 1)))
                droppedTimestamp = timestamp
                return nil
            }
        }
        guard let mapped = numbers.map(sequence - before.packets, timestamp: timestamp, at: now) else { return nil }
        if case .vp8(let vp8) = payload {
            payload = .vp8(pictures.map(vp8, sequence: mapped.sequence, dropped: before.frames))
        }
        return (UInt16(truncatingIfNeeded: mapped.sequence), mapped.timestamp, payload)
    }

    private mutating func beginFrame(_ payload: VideoPayload, timestamp: UInt32) {
        newest.timestamp = timestamp
        var next = min(layer, wantedLayer)
        if payload.keyFrameHeight != nil {
            next = wantedLayer
        } else if layer < wantedLayer, payload.temporalLayer == layer + 1, payload.isLayerSync {
            next = layer + 1
        }
        if next != layer { (lastChange, layer) = ((timestamp, layer), next) }
    }

    private func layer(at timestamp: UInt32) -> Int {
        guard let lastChange, Int32(bitPattern: timestamp &- lastChange.timestamp) < 0 else { return layer }
        return lastChange.formerLayer
    }
}
