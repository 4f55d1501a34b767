import Testing

@testable import FluxGateway

@Suite struct GracefulCloseTests {
    @Test func aConnectionClosesOnlyWhenItsResponsesAreWritten() {
        var closing = GracefulClose(isSecure: false)
        for _ in 0..<3 { closing.responseEnded() }
        let steps = [closing.responseWritten(), closing.finish(), closing.responseWritten(), closing.responseWritten()]
        #expect(steps == [nil, .awaitWrites, nil, .linger])
    }

    @Test(arguments: [false, true]) func onlyAPlainConnectionWhosePeerMaySendLingers(isInputClosed: Bool) {
        var (plain, secure) = (GracefulClose(isSecure: false), GracefulClose(isSecure: true))
        (plain.isInputClosed, secure.isInputClosed) = (isInputClosed, isInputClosed)
        let steps = [plain.finish(), secure.finish()]
        #expect(steps == [isInputClosed ? .close : .linger, .closeLater])
    }
}
