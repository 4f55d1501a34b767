import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import Testing

@testable import FluxOutgoing

/// What we rely on in libcurl, against a server that answers with the bytes that it is given.
struct OutgoingTransferTests {
    private final class Script: ChannelInboundHandler, Sendable {
        typealias InboundIn = ByteBuffer
        let answer: String
        let heard = NIOLockedValueBox("")

        init(_ answer: String) { self.answer = answer }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            heard.withLockedValue { $0 += String(buffer: unwrapInboundIn(data)) }
            context.channel.writeAndFlush(ByteBuffer(string: answer), promise: nil)
        }
    }

    private func serve(_ answer: String, _ body: (WebAddress, Script) async throws -> Void) async throws {
        let script = Script(answer)
        let server = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelInitializer { $0.pipeline.addHandler(script) }.bind(host: "127.0.0.1", port: 0).get()
        defer { server.close(promise: nil) }
        try await body(WebAddress("http://127.0.0.1:\(server.localAddress!.port!)/a/../b?c")!, script)
    }

    @Test func aRequestHasOnlyItsOwnHeadersAndTheFinalHeadCounts() async throws {
        let answer =
            "HTTP/1.1 103 Early Hints\r\nLink: a\r\n\r\nHTTP/1.1 200 OK\r\nA: b\r\n c\r\nTransfer-Encoding: chunked\r\n\r\n"
            + "2\r\nok\r\n0\r\nLate: d\r\n\r\n"
        try await serve(answer) { address, script in
            let response = try await OutgoingHTTP().send(
                OutgoingRequest(.POST, address, headers: [("Empty", "")], chosenBy: .operator))
            #expect(response.status == 200 && response.body == Array("ok".utf8))
            #expect(response.headers == ["A": "b c", "Transfer-Encoding": "chunked"])
            let expected = [
                "POST /a/../b?c HTTP/1.1", "Host: \(address.hostField)", "Empty:", "User-Agent: Flux",
                "Connection: close",
                "Content-Length: 0",
            ]
            #expect(script.heard.withLockedValue { Set($0.split(separator: "\r\n").map(String.init)) } == Set(expected))
        }
    }

    @Test func aTransferCodingIsNotUnpacked() async throws {
        let packed = "K\u{4}\0"  // The letter a.
        let answer = "HTTP/1.1 200 OK\r\nTransfer-Encoding: deflate, chunked\r\n\r\n3\r\n\(packed)\r\n0\r\n\r\n"
        try await serve(answer) { address, _ in
            // libcurl 7 hands it over, and newer versions refuse it.
            let response = try? await OutgoingHTTP().send(OutgoingRequest(.GET, address, chosenBy: .operator))
            #expect(response == nil || response?.body == Array(packed.utf8))
        }
    }

    @Test func abandonedLookupsAreLimitedUntilTheyEnd() {
        var lookups = AbandonedLookups()
        let start = NIODeadline.uptimeNanoseconds(0)
        for _ in 0..<255 { lookups.add(at: start) }
        #expect(lookups.hasRoom(at: start))
        lookups.add(at: start)
        #expect(!lookups.hasRoom(at: start + .seconds(29)) && lookups.hasRoom(at: start + .seconds(30)))
        for _ in 0..<300 { lookups.add(at: start + .seconds(30)) }
        #expect(!lookups.hasRoom(at: start + .seconds(59)))
    }

    @Test func aLineBreakInAHeaderAndAnEndlessHeadFail() async throws {
        try await serve("HTTP/1.1 200 OK\r\n" + String(repeating: "A: b\r\n", count: 25_000)) { address, script in
            await #expect(throws: OutgoingError.failed("a header has a forbidden character")) {
                try await OutgoingHTTP().send(
                    OutgoingRequest(.GET, address, headers: [("A", "b\r\nC: d")], chosenBy: .operator))
            }
            #expect(script.heard.withLockedValue { $0 } == "")
            await #expect(throws: OutgoingError.failed("the head is too long")) {
                try await OutgoingHTTP().send(OutgoingRequest(.GET, address, chosenBy: .operator))
            }
        }
    }

    @Test(arguments: ["", "HTTP/1.1 200 OK\r\n\r\nno end"])
    func silenceEndsWithTheTimeLimitOrTheTask(answer: String) async throws {
        try await serve(answer) { address, script in
            let task = Task {
                try await OutgoingHTTP().send(
                    OutgoingRequest(.GET, address, chosenBy: .operator, timeLimit: .seconds(600)))
            }
            while script.heard.withLockedValue(\.isEmpty) { try await Task.sleep(for: .milliseconds(5)) }
            task.cancel()
            await #expect(throws: OutgoingError.failed("it was interrupted")) { try await task.value }
            await #expect(throws: OutgoingError.timedOut) {
                try await OutgoingHTTP().send(
                    OutgoingRequest(.GET, address, chosenBy: .operator, timeLimit: .milliseconds(50)))
            }
        }
    }
}
