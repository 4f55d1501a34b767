import CoreMetrics

/// The media engine's metrics.
struct MediaMetrics {
    let rooms = Gauge(label: "flux_voice_rooms")
    let participants = Gauge(label: "flux_voice_participants")
    let incomingStreams = Gauge(label: "flux_voice_streams", dimensions: [("direction", "in")])
    let outgoingStreams = Gauge(label: "flux_voice_streams", dimensions: [("direction", "out")])
    let receivedBytes = Counter(label: "flux_voice_bytes_total", dimensions: [("direction", "in")])
    let sentBytes = Counter(label: "flux_voice_bytes_total", dimensions: [("direction", "out")])
    let unproven = Counter(label: "flux_voice_dropped_packets_total", dimensions: [("reason", "unproven")])
    let overLimit = Counter(label: "flux_voice_dropped_packets_total", dimensions: [("reason", "limit")])
    let unsent = Counter(label: "flux_voice_dropped_packets_total", dimensions: [("reason", "socket")])
    let unreached = Counter(label: "flux_voice_unreached_total")
    let retransmissions = Counter(label: "flux_voice_retransmissions_total")
    let keyFrameRequests = Counter(label: "flux_voice_key_frame_requests_total")
    let upwardLoss = Recorder(label: "flux_voice_loss_ratio", dimensions: [("direction", "in")])
    let downwardLoss = Recorder(label: "flux_voice_loss_ratio", dimensions: [("direction", "out")])
    let roundTrip = Timer(label: "flux_voice_round_trip_seconds")
    let forwarding = Timer(label: "flux_voice_forwarding_seconds")
}
