import FluxRealtime
import Testing

final class ReturnAdmissionTests {
    private var admission = ReturnAdmission(places: 64)

    private func admit(unfinished: Int = 0, isGuildLoading: Bool = false) -> Int {
        admission.admit(of: 1_000, unfinished: unfinished, isGuildLoading: isGuildLoading)
    }

    @Test func admittedClientsKeepTheirRoomUntilTheyOpenOrStayAway() {
        #expect([admit(), admit()] == [16, 0])
        for _ in 0..<8 { admission.identified() }
        #expect([admit(unfinished: 8), admit(unfinished: 4)] == [0, 4])
        admission.tick(lag: 0, at: 1_000)
        #expect(admit(unfinished: 4) == 3)
        admission.tick(lag: 0, at: 2_000)
        #expect(admit() == 16)
    }

    @Test(arguments: [(30, 1_000, 87), (30, 3_000, 29), (900, 1_000, 256)] as [(Int, UInt64, Int)])
    func thereIsRoomForThreeSecondsOfOpeningsButNotForALongQueue(opened: Int, between: UInt64, room: Int) {
        for tick: UInt64 in 1...20 {
            for _ in 0..<opened { admission.opened() }
            admission.tick(lag: 0, at: tick * between)
        }
        #expect(admit() == room)
    }

    @Test func aLoopThatLagsAdmitsAFewUntilItRecovers() {
        for (now, lag, room) in [(1_000, 1_500, 4), (2_000, 0, 4), (3_000, 0, 16)] as [(UInt64, UInt64, Int)] {
            admission.tick(lag: lag, at: now)
            #expect(admit() == room)
        }
    }

    @Test func aFewAreAdmittedWhileAGuildLoads() {
        #expect([admit(isGuildLoading: true), admit()] == [4, 12])
    }

    @Test func aLoopThatStaysFullAdmitsOneASecond() {
        for now: UInt64 in [1_000, 2_000] {
            admission.tick(lag: 0, at: now)
            #expect([admit(unfinished: 500), admit(unfinished: 500)] == [1, 0])
        }
    }
}
