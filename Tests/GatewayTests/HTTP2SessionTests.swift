import FluxFuzzing
import NIOCore
import Testing

@testable import FluxGateway

@Suite struct HTTP2SessionTests {
    /// Empty settings, a POST of `/` to the host `a`, and a body of three bytes.
    private static let frames: [[UInt8]] = [
        [0, 0, 0, 4, 0, 0, 0, 0, 0], [0, 0, 6, 1, 4, 0, 0, 0, 1, 0x83, 0x87, 0x84, 1, 1, 0x61],
        [0, 0, 3, 0, 1, 0, 0, 0, 1, 7, 8, 9],
    ]

    /// The events of the input, fed in pieces of that size. Bodies are told byte by byte.
    private func events(of input: [UInt8], piece: Int) throws -> [String] {
        let session = try #require(HTTP2Session(headBytes: 1_024, headFields: 10))
        var rest = ByteBuffer(bytes: "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8 + input)
        while rest.readableBytes > 0, session.receive(rest.readSlice(length: min(piece, rest.readableBytes))!) {}
        var told: [String] = []
        while let (_, event) = session.nextEvent() {
            switch event {
            case .head(let fields):
                if case .ordinary(let head) = HTTP2Request(fields) { told.append(head.method.rawValue + head.uri) }
            case .data(let bytes): told += bytes.readableBytesView.map { String($0) }
            case .end: told.append("end")
            default: break
            }
        }
        return told
    }

    @Test func damagedInputMeansTheSameHoweverItIsCut() throws {
        let whole = Array(Self.frames.joined())
        #expect(try events(of: whole, piece: 1) == ["POST/", "7", "8", "9", "end"])
        var generator = FuzzGenerator(seed: 113)
        for _ in 0..<FuzzBudget.inputs / 10 {
            let input = generator.mutate(whole, alphabet: whole)
            #expect(try events(of: input, piece: 1 + generator.below(20)) == events(of: input, piece: .max), "\(input)")
        }
    }
}
