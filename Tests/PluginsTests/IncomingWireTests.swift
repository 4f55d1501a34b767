import FluxCluster
import Testing

@testable import FluxPlugins

/// The bytes are those of the last release (I10).
@Suite struct IncomingWireTests {
    @Test func aRequestIsItsHeadAndThenItsBody() throws {
        let bytes = Array("\u{7}{\"a\":1}\u{1}b".utf8)
        let request = try IncomingRequest(decoding: bytes)
        #expect(request.eventBody == Array(#"{"a":1,"body":"b"}"#.utf8))
        #expect(request.encoded() == bytes)
    }

    @Test func aResponseIsItsStatusItsKindAndItsBody() throws {
        #expect(IncomingResponse().encoded() == [0xCC, 1, 0, 0])
        let bytes: [UInt8] = [0xC8, 1, 1, 2, 0x7B, 0x7D]
        #expect(try IncomingResponse(decoding: bytes).encoded() == bytes)
    }
}
