import Testing

@testable import flux_bench

@Suite struct RESTAnswerTests {
    /// `{"id":"7"}`
    private let gzip: [UInt8] = [
        31, 139, 8, 0, 0, 0, 0, 0, 2, 3, 171, 86, 202, 76, 81, 178, 82, 50, 87, 170, 5, 0, 65, 180, 149, 242, 10, 0, 0,
        0,
    ]

    @Test func aCompressedBodyIsRead() {
        #expect(RESTAnswer(status: 200, body: gzip, isCompressed: true).json["id"]?.stringValue == "7")
    }

    @Test func aBodyThatIsCutOffOrFailsItsChecksumIsNotBelieved() {
        var changed = gzip
        changed[gzip.count - 8] ^= 1
        for body in [changed] + gzip.indices.map({ Array(gzip.prefix($0)) }) {
            #expect(RESTAnswer(status: 200, body: body, isCompressed: true).summary == "200 damaged gzip")
        }
    }
}
