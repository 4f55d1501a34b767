import FluxFuzzing
import FluxTestWebSocket
import NIOCore
import NIOHTTP1
import Testing

@testable import FluxGateway

@Suite struct PerMessageDeflateTests {
    private let deflate: PerMessageDeflate

    init() throws { deflate = try #require(PerMessageDeflate()) }

    private func compressed(_ bytes: [UInt8]) -> [UInt8] {
        var frame = ByteBuffer()
        deflate.writeFrame(of: ByteBuffer(bytes: bytes), into: &frame)
        let all = frame.readableBytesView
        return Array(all.dropFirst(WebSocketFrameHeader.byteCount(secondByte: all[1])))
    }

    private func read(_ frames: ClientFrame...) -> Result<WebSocketFrameParser.Event?, WebSocketFrameParser.Failure> {
        var parser = WebSocketFrameParser(deflate: deflate)
        var buffer = ByteBuffer(bytes: frames.flatMap(\.bytes))
        do { return .success(try parser.next(from: &buffer)) } catch { return .failure(error) }
    }

    @Test(arguments: [
        ("permessage-deflate", true), ("permessage-deflate; client_max_window_bits", true),
        ("permessage-deflate; server_max_window_bits=10, permessage-deflate", true),
        ("permessage-deflate; server_max_window_bits=10", false), ("x-webkit-deflate-frame", false), ("", false),
        ("permessage-deflate; client_max_window_bits; client_max_window_bits=9", false),
    ])
    func offers(offer: String, isAccepted: Bool) {
        #expect(PerMessageDeflate.isOffered(in: ["Sec-WebSocket-Extensions": offer]) == isAccepted)
    }

    @Test func onlyTheFirstFrameOfAMessageIsMarked() {
        let bytes = compressed(Array("good evening".utf8))
        let first = ClientFrame(opcode: 1, payload: Array(bytes[..<3]), isFinal: false, reserved: 4)
        var rest = ClientFrame(opcode: 0, payload: Array(bytes[3...]))
        #expect(read(first, rest) == .success(.message(ByteBuffer(string: "good evening"))))
        rest.reserved = 4
        #expect(read(first, rest) == .failure(.reservedBits))
        #expect(read(ClientFrame(opcode: 9, reserved: 4)) == .failure(.reservedBits))
    }

    @Test func theRulesHoldAfterDecompression() {
        func frame(_ count: Int, of byte: UInt8 = 32) -> ClientFrame {
            ClientFrame(opcode: 1, payload: compressed(Array(repeating: byte, count: count)), reserved: 4)
        }
        #expect(read(frame(65_536)) == .success(.message(ByteBuffer(repeating: 32, count: 65_536))))
        #expect(read(frame(65_537)) == .failure(.messageTooLarge))
        #expect(read(frame(5_000_000)) == .failure(.messageTooLarge))
        #expect(read(frame(1, of: 0xFF)) == .failure(.invalidText))
        #expect(read(ClientFrame(opcode: 1, payload: [0xFF], reserved: 4)) == .failure(.malformedCompression))
    }

    /// Connections share the streams, so one must not be able to copy from another's message.
    @Test func aMessageCannotReferToAnEarlierOne() throws {
        let text = Array("somebody else's words".utf8)
        let stream = try #require(DeflateStream())
        stream.restartWithoutHeader()
        var message = ByteBuffer()
        for _ in 0..<2 {
            message.clear()
            text.withUnsafeBytes { stream.write($0, into: &message) }
            stream.flush(into: &message)
        }
        _ = read(ClientFrame(opcode: 1, payload: compressed(text), reserved: 4))
        let second = ClientFrame(opcode: 1, payload: Array(message.readableBytesView.dropLast(4)), reserved: 4)
        #expect(read(second) == .failure(.malformedCompression))
    }

    @Test func aDamagedMessageLeavesTheNextOneWhole() throws {
        var generator = FuzzGenerator(seed: 7_692)
        for _ in 0..<FuzzBudget.inputs {
            let text = Array(repeatElement(generator.bytes(upTo: 40), count: generator.below(30)).joined())
            let bytes = compressed(text)
            let damaged = ByteBuffer(bytes: generator.mutate(bytes, alphabet: [0, 1, 0x7F, 0xFF]))
            if let result = try? deflate.decompress(damaged, limit: 600) { #expect(result.readableBytes <= 600) }
            #expect(try deflate.decompress(ByteBuffer(bytes: bytes), limit: text.count) == ByteBuffer(bytes: text))
        }
    }
}
