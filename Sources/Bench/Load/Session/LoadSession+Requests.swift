import FluxCore
import NIOCore

/// Requests over the socket (protocol 10.9), as the web client makes them: whatever fails there is left to REST.
extension LoadSession {
    /// - Parameter rest: makes the same request over REST.
    func request(
        _ type: String, _ fields: JSON, in slot: Int, onSuccess: @escaping (JSON) -> Void,
        orElse rest: @escaping () -> Void
    ) {
        guard takesRequests, isLive else { return rest() }
        lastRequest += 1
        let body = fields.overlaid(with: ["type": .string(type), "channel_id": JSON(Snowflake(id(of: slot)))])
        let isSent = browser?.earlyRequest == body
        let nonce = isSent ? Self.earlyNonce : String(lastRequest)
        loop.openRequests += 1
        requests[nonce] = { [loop = self.loop] response in
            let (status, body) = (response["status"]?.intValue ?? 0, response["body"] ?? .null)
            guard status != 200 else {
                loop.openRequests -= 1
                return onSuccess(body)
            }
            if status == 400 { loop.violations.note(.refused, "\(type) over the socket: \(LoadLoop.short(body))") }
            if type != "ack", status >= 500 || status == 429 { loop.counters.failures += 1 }
            let wait = (response["retry_after"]?.doubleValue ?? 0) * Double.random(in: 1...1.5, using: &loop.random)
            loop.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(Int64(wait * 1_000))) {
                loop.openRequests -= 1
                rest()
            }
        }
        if !isSent { put(op: 103, body.overlaid(with: ["nonce": .string(nonce)])) }
    }

    /// Op 104.
    func responded(_ response: JSON) {
        guard let take = requests.removeValue(forKey: response["nonce"]?.stringValue ?? "") else {
            return loop.violations.note(.malformed, "\(person.name): a response to no request")
        }
        take(response)
    }

    /// The connection is gone, and its responses with it.
    func abandonRequests() {
        takesRequests = false
        for take in exchange(&requests, with: [:]).values { take(.null) }
    }
}
