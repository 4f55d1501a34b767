import FluxCore
import Testing

@testable import FluxAPI

@Suite(.timeLimit(.minutes(5))) struct ReadAdmissionTests {
    @Test func aStandingQueueIsShedWhileAnotherGuildReads() async throws {
        let admission = ReadAdmission(concurrency: 4, rule: .init(target: 10, interval: 20))
        let stall = Task { try? await Task.sleep(for: .seconds(3_600)) }
        try await withThrowingTaskGroup(of: APIError?.self) { reads in
            for _ in 0..<100 {
                reads.addTask {
                    do {
                        try await admission.run(.history, guild: GuildID(1), channel: nil, caller: UserID(9)) {
                            _ = await stall.value
                        }
                        return nil
                    } catch let error as APIError { return error }
                }
            }
            // Three run, and 64 may wait.
            for _ in 0..<33 { #expect(try await reads.next() == APIError.overloaded) }
            let other = try await admission.run(.history, guild: GuildID(2), channel: nil, caller: UserID(9)) { "read" }
            #expect(other == "read")
            stall.cancel()
            for try await refusal in reads { #expect(refusal == nil) }
        }
    }
}
