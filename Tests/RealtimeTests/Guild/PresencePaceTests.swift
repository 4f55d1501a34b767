import FluxRealtime
import Testing

struct PresencePaceTests {
    @Test func aLargeGuildGivesWayToOpeningsForALimitedTime() {
        var pace = PresencePace(ownerBeganAt: 1_000)
        #expect(pace.concurrentCalls(memberCount: 251, isLoopOpeningMany: true, at: 2_000) == 1)
        #expect(pace.concurrentCalls(memberCount: 251, isLoopOpeningMany: false, at: 3_000) == 32)
        #expect(pace.concurrentCalls(memberCount: 251, isLoopOpeningMany: true, at: 45_999) == 1)
        #expect(pace.concurrentCalls(memberCount: 251, isLoopOpeningMany: true, at: 46_000) == 32)
        #expect(pace.isPatient(at: 60_999))
        #expect(!pace.isPatient(at: 61_000))
    }

    @Test func memberListsWaitFifteenSecondsIfNothingSlowedTheQuestions() {
        var pace = PresencePace(ownerBeganAt: 0)
        #expect(pace.concurrentCalls(memberCount: 250, isLoopOpeningMany: true, at: 0) == 32)
        #expect(pace.isPatient(at: 14_999))
        #expect(pace.concurrentCalls(memberCount: 100_000, isLoopOpeningMany: true, at: 15_000) == 32)
        #expect(!pace.isPatient(at: 15_000))
    }
}
