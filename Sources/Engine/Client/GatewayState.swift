import FluxCore

/// One session over any number of connections (protocol 7.4 to 7.6). It does no I/O.
struct GatewayState {
    enum Action: Equatable {
        case write(JSON)
        case beat(every: Duration)
        case deliver(GatewayEvent)
        /// The session takes messages from here on.
        case opened
        case answer(nonce: String, Result<Snowflake, GatewayError>)
        /// The server cannot take the message now.
        case retry(nonce: String, after: Duration, GatewayError)
        case reconnect
    }

    /// After so many failed resumes in a row at `resumeURL`, a new session is started at the first address.
    private static let resumeLimit = 3
    /// Failed connections in a row that make a lasting failure. By then the first address has failed too.
    private static let lastingFailures = 6
    private static let backoff = Backoff(first: .milliseconds(200), longest: .milliseconds(25_600))

    /// Whether it resumes at the address that READY names.
    var followsResumeURL = false
    private let intents: Intents
    private var token = ""
    private var session: String?
    private var sequence: Int?
    private var isBeatAnswered = true
    private var failures = 0
    private var failedResumes = 0
    /// Whether this connection goes to `resumeURL`.
    private var isResuming = false
    private(set) var isOpen = false
    /// Where the next connection goes, if not to the first address.
    private(set) var resumeURL: String?
    /// Whether a gateway has ever greeted.
    private(set) var wasGreeted = false

    init(intents: Intents) { self.intents = intents }

    mutating func connecting(token: String) {
        self.token = token
        isBeatAnswered = true
        isResuming = resumeURL != nil
    }

    /// Whether the last connection was the one with which a failure became lasting.
    var hasBegunToFail: Bool { failures == Self.lastingFailures }

    /// Unknown opcodes are skipped, so that a newer server can add some.
    mutating func received(_ payload: JSON) -> [Action] {
        let data = payload["d"] ?? .null
        switch payload["op"]?.intValue {
        case 0:
            return dispatched(GatewayEvent(name: payload["t"]?.stringValue ?? "", data: data), payload["s"]?.intValue)
        case 1: return [heartbeat]
        case 7, nil: return [.reconnect]
        case 9:
            if data != true { forgetSession() }
            return [.reconnect]
        case 10:
            wasGreeted = true
            let interval = min(max(data["heartbeat_interval"]?.intValue ?? 0, 1_000), 55_000)
            return [.beat(every: .milliseconds(interval)), .write(greeting)]
        case 11:
            isBeatAnswered = true
            return []
        case 101:
            let error = data["error"]
            let refusal = GatewayError.refused(
                code: error?["code"]?.intValue ?? 0, message: error?["message"]?.stringValue ?? "")
            if error?["code"]?.intValue == APIError.overloaded.code, let seconds = error?["retry_after"]?.doubleValue {
                return [
                    .retry(
                        nonce: data["nonce"]?.stringValue ?? "", after: .seconds(min(max(seconds, 0.1), 10)), refusal)
                ]
            }
            return [
                .answer(
                    nonce: data["nonce"]?.stringValue ?? "",
                    data["id"]?.snowflakeValue.map(Result.success) ?? .failure(refusal))
            ]
        default: return []
        }
    }

    /// A connection that left the last heartbeat unanswered is dead.
    mutating func beatIsDue() -> Action {
        defer { isBeatAnswered = false }
        return isBeatAnswered ? heartbeat : .reconnect
    }

    /// - Returns: the longest pause before the next connection.
    mutating func disconnected(code: Int?) throws(GatewayError) -> Duration {
        isOpen = false
        if let code, code == 4_004 || (4_010...4_014).contains(code) { throw .closed(code: code) }
        if isResuming { failedResumes += 1 }
        // 4007: the sequence number is invalid. 4009: the session has timed out.
        if failedResumes >= Self.resumeLimit || code == 4_007 || code == 4_009 { forgetSession() }
        isResuming = false
        failures += 1
        return Self.backoff.delay(after: failures)
    }

    private mutating func forgetSession() {
        (session, sequence, resumeURL) = (nil, nil, nil)
        (failedResumes, isResuming) = (0, false)
    }

    private var heartbeat: Action { .write(["op": 1, "d": sequence.map { JSON($0) } ?? .null]) }

    private var greeting: JSON {
        guard let session, let sequence else {
            return [
                "op": 2,
                "d": [
                    "token": .string(token), "intents": JSON(Int(clamping: intents.rawValue)),
                    "properties": ["os": "linux", "browser": "flux", "device": "flux"],
                ],
            ]
        }
        return ["op": 6, "d": ["token": .string(token), "session_id": .string(session), "seq": JSON(sequence)]]
    }

    private mutating func dispatched(_ event: GatewayEvent, _ number: Int?) -> [Action] {
        sequence = number ?? sequence
        if event.name == "READY" {
            session = event.data["session_id"]?.stringValue
            resumeURL = followsResumeURL ? event.data["resume_gateway_url"]?.stringValue : nil
        }
        guard !isOpen, ["READY", "RESUMED"].contains(event.name) else { return [.deliver(event)] }
        isOpen = true
        (failures, failedResumes, isResuming) = (0, 0, false)
        return [.opened, .deliver(event)]
    }
}
