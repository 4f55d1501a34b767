import FluxCore
import Testing

@Suite struct RetentionTests {
    @Test("Only a message past its age goes, and a pin spares it unless the policy says otherwise")
    func verdicts() {
        let sent = Timestamp(microseconds: 1_800_000_000_000_000)
        var message = Message(
            id: .lowest(atMilliseconds: sent.milliseconds), channelID: Snowflake(1), authorID: Snowflake(2), seq: 1,
            epoch: 1)
        let (policy, later) = (Retention(messageSeconds: 60, fileSeconds: 10), sent.adding(seconds: 61))
        #expect(policy.verdict(on: message, at: sent.adding(seconds: 60)) == .keep)
        #expect(policy.verdict(on: message, at: later) == .delete)
        #expect(Retention().verdict(on: message, at: later) == .keep)
        #expect(policy.verdict(on: message, startsPinnedPost: true, at: later) == .keep)
        message.pinned = true
        #expect(policy.verdict(on: message, at: later) == .keep)
        #expect(Retention(messageSeconds: 60, keepsPinned: false).verdict(on: message, at: later) == .delete)
    }
}
