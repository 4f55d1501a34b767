import FluxCore
import Testing

@testable import FluxClient

struct GatewayStateTests {
    private let hello: JSON = ["op": 10, "d": ["heartbeat_interval": 2_000]]

    @Test func aSessionIsResumedUntilTheServerForgetsIt() throws {
        var state = GatewayState(intents: [])
        state.connecting(token: "first")
        let identify = state.received(hello)
        #expect(state.received(["op": 0, "t": "READY", "s": 1, "d": ["session_id": "s"]]).first == .opened)
        _ = state.received(["op": 0, "t": "MESSAGE_CREATE", "s": 2])
        _ = try state.disconnected(code: nil)
        state.connecting(token: "second")
        let resume: JSON = ["op": 6, "d": ["token": "second", "session_id": "s", "seq": 2]]
        #expect(state.received(hello).last == .write(resume))
        #expect(state.received(["op": 9, "d": false]) == [.reconnect])
        state.connecting(token: "first")
        #expect(state.received(hello) == identify)
        #expect(throws: GatewayError.closed(code: 4_004)) { try state.disconnected(code: 4_004) }
    }

    private func opened(followsResumeURL: Bool) -> GatewayState {
        var state = GatewayState(intents: [])
        state.followsResumeURL = followsResumeURL
        _ = state.received(["op": 0, "t": "READY", "s": 1, "d": ["session_id": "s", "resume_gateway_url": "wss://b"]])
        return state
    }

    private func resumes(_ state: GatewayState) -> Bool {
        var state = state
        guard case .write(let greeting)? = state.received(hello).last else { return false }
        return greeting["op"] == 6
    }

    @Test(arguments: [true, false])
    func aDeadResumeAddressIsLeftButAnOutageKeepsTheSession(followsResumeURL: Bool) throws {
        var state = opened(followsResumeURL: followsResumeURL)
        _ = try state.disconnected(code: nil)
        for _ in 1...3 {
            #expect(resumes(state) && (state.resumeURL != nil) == followsResumeURL)
            state.connecting(token: "")
            _ = try state.disconnected(code: nil)
        }
        #expect(state.resumeURL == nil && resumes(state) != followsResumeURL && !state.hasBegunToFail)
        for _ in 1...2 { _ = try state.disconnected(code: nil) }
        #expect(state.hasBegunToFail)
    }

    @Test func aSessionOutlastsRefusalsThatAllowAResume() throws {
        var state = opened(followsResumeURL: false)
        for _ in 1...5 {
            _ = try state.disconnected(code: nil)
            state.connecting(token: "")
            _ = state.received(hello)
            _ = state.received(["op": 9, "d": true])
        }
        #expect(resumes(state))
    }

    @Test(arguments: [4_000, 4_007, 4_009]) func twoCloseCodesEndTheSession(code: Int) throws {
        var state = opened(followsResumeURL: true)
        _ = try state.disconnected(code: code)
        #expect(resumes(state) == (code == 4_000))
    }

    @Test func aShedSendIsRetried() {
        var state = GatewayState(intents: [])
        let actions = state.received(["op": 101, "d": ["nonce": "n", "error": ["code": 130_000, "retry_after": 2]]])
        #expect(actions == [.retry(nonce: "n", after: .seconds(2), .refused(code: 130_000, message: ""))])
    }

    @Test func anUnansweredHeartbeatEndsTheConnection() {
        var state = GatewayState(intents: [])
        _ = state.beatIsDue()
        _ = state.received(["op": 11])
        #expect(state.beatIsDue() != .reconnect)
        #expect(state.beatIsDue() == .reconnect)
    }
}
