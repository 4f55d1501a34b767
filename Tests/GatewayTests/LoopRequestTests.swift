import HummingbirdCore
import NIOCore
import NIOHTTP1
import Testing

@testable import FluxGateway

/// Requests that are answered on the loop, among those for the router.
@Suite struct LoopRequestTests {
    /// Says "loop" and its body. The query chooses when and how.
    private final class Echo: LoopRequest {
        let mode: Substring

        init(mode: Substring) { self.mode = mode }

        func answer(
            body: ByteBuffer?, on loop: any EventLoop,
            _ respond: @escaping @Sendable (HTTPResponseHead, ByteBuffer?, ResponseBody?) -> Void
        ) -> Bool {
            let text = ByteBuffer(string: "loop" + String(buffer: body ?? ByteBuffer()))
            let head = HTTPResponseHead(
                version: .http1_1, status: .ok, headers: ["content-length": String(text.readableBytes)])
            switch mode {
            case "now": respond(head, text, nil)
            case "later": loop.scheduleTask(in: .milliseconds(50)) { respond(head, text, nil) }
            case "streamed": respond(head, nil, ResponseBody { try await $0.write(text) })
            case "broken": respond(head, nil, ResponseBody { _ in throw CancellationError() })
            default: return false
            }
            return true
        }
    }

    private func run(_ body: (RawClient) async throws -> Void) async throws {
        try await RunningPort.run { port, _ in
            port.loopRequest = { head, _, _ in head.uri.split(separator: "?").dropFirst().first.map(Echo.init) }
        } _: { port in
            let client = try await RawClient(port: port.port, group: port.group, keepsSending: true)
            try await body(client)
            try? await client.close()
        }
    }

    private func post(_ mode: String, _ body: String = "ab") -> String {
        "POST /length?\(mode) HTTP/1.1\r\nHost: a\r\nContent-Length: \(body.utf8.count)\r\n\r\n\(body)"
    }

    @Test func pipelinedRequestsKeepTheirOrder() async throws {
        try await run { client in
            let longest = String(repeating: "x", count: HeldRequest.bodyLimit)
            let exchanges = [
                (post("later", "a"), "loopa"), (post("now", "b"), "loopb"), (post("declined", "abc"), "3"),
                (post("streamed", "c"), "loopc"), (post("now", longest + "x"), "\(longest.count + 1)"),
                (post("later", longest), "loop" + longest), (post("", "abcd"), "4"), (post("now", ""), "loop"),
            ]
            try await client.send(exchanges.map(\.0).joined())
            for (_, expected) in exchanges { #expect(try await client.response().body == expected) }
        }
    }

    @Test(arguments: [false, true]) func aClientThatHasClosedItsSideIsAnswered(hasRouter: Bool) async throws {
        try await run { client in
            if hasRouter {
                try await client.send(post("declined"))
                #expect(try await client.response().body == "2")
            }
            try await client.send(post("later") + post("later", "c"))
            try await client.channel.close(mode: .output)
            #expect(try await client.response().body == "loopab")
            #expect(try await client.response().body == "loopc")
            try await client.waitForClose()
        }
    }

    @Test func aStreamThatFailsClosesTheConnection() async throws {
        try await run { client in
            try await client.send(post("broken") + post("now"))
            try await client.waitForClose()
            #expect(try await !client.wait { String(buffer: $0) }.contains("loop"))
        }
    }

    /// The port's shutdown would wait for ever for a connection that is never reported as done.
    @Test func aClientMayLeaveBeforeItsAnswer() async throws {
        try await run { client in
            try await client.send(post("now") + post("later"))
            #expect(try await client.response().body == "loopab")
            try await client.reset()
        }
    }
}
