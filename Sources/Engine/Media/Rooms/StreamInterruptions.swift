import FluxCore

/// Tells one browser why streams that it watches stand still.
struct StreamInterruptions {
    /// The reasons by streamer. Nil if the browser may have missed them.
    private var told: [UserID: String]? = [:]

    mutating func forget() { told = nil }

    /// The body of the payload, if a reason has changed since the last call.
    mutating func change(in outlets: [Outlet], at now: Microseconds) -> JSON? {
        var reasons: [UserID: String] = [:]
        for outlet in outlets where outlet.feed.track.source == .screen {
            guard let streamer = outlet.feed.track.user else { continue }
            let isStalled = outlet.cursor?.isStalled(at: now) == true
            reasons[streamer] = outlet.isTooSlow ? "bandwidth" : isStalled ? "key_frame" : nil
        }
        guard exchange(&told, with: reasons) != reasons else { return nil }
        return ["streams": .array(reasons.map { ["user_id": JSON($0.key), "reason": .string($0.value)] })]
    }
}
