import FluxCore
import FluxRealtime
import FluxTestWebSocket
import NIOCore
import Testing

@testable import FluxGateway

/// What makes a connection write the events that it holds. Over real sockets.
@Suite struct PacingTests {
    private static func expect(_ sequences: ClosedRange<Int>, from client: RawClient) async throws {
        for sequence in sequences { #expect(try await client.payload().hasPrefix(#"{"op":0,"s":\#(sequence),"#)) }
    }

    /// Runs a test with a connection whose tick never comes, and which holds the dispatches 3 to 5.
    private func withWaitingEvents(_ test: (RunningPort, RawClient) async throws -> Void) async throws {
        try await RunningPort.run { _, gateway in
            gateway.pace.step = .hours(1)
            gateway.pace.responseTime = .zero
        } _: { port in
            let client = try await RawClient(port: port.port, group: port.group)
            try await client.identify()
            port.sessions.deliver(["{}"])
            try await Self.expect(2...2, from: client)
            for kind in [.channelUnread, .messageCreate, .presenceUpdate] as [EventKind] {
                port.sessions.deliver(["{}"], kind: kind)
            }
            port.sessions.onEach { [sessions = port.sessions] session in
                let handler = session.transport as? GatewayHandler
                sessions.record("holds \(handler?.runs.sequences ?? 0..<0), due: \(handler?.isFlushDue ?? true)")
            }
            try await port.sessions.waitFor("holds 3..<6, due: false")
            try await test(port, client)
            try? await client.close()
        }
    }

    @Test(arguments: [(#"{"op":1,"d":null}"#, 11), (#"{"op":100,"d":{"nonce":"n"}}"#, 101)])
    func anAnswerTakesThemAlong(request: String, opcode: Int) async throws {
        try await withWaitingEvents { _, client in
            try await client.send(.text(request))
            try await Self.expect(3...5, from: client)
            #expect(try await client.payload().hasPrefix(#"{"op":\#(opcode),"#))
        }
    }

    @Test(arguments: [EventKind.guildDelete, .channelDelete, .voiceServerUpdate, .watchAck])
    func anUrgentEventTakesThemAlong(kind: EventKind) async throws {
        try await withWaitingEvents { port, client in
            port.sessions.deliver(["{}"], kind: kind)
            try await Self.expect(3...6, from: client)
        }
    }

    @Test func aLargeAmountDoesNotWait() async throws {
        try await withWaitingEvents { port, client in
            port.sessions.deliver([String(repeating: "1", count: Backlog.room / 2)], kind: .channelUnread)
            try await Self.expect(3...6, from: client)
        }
    }

    @Test func theyComeBeforeAReconnect() async throws {
        try await withWaitingEvents { port, client in
            port.sessions.onEach { $0.transport?.reconnect() }
            try await Self.expect(3...5, from: client)
            #expect(try await client.payload().hasPrefix(#"{"op":7,"#))
        }
    }

    @Test func theyComeBeforeAClose() async throws {
        try await withWaitingEvents { port, client in
            port.sessions.onEach { $0.transport?.close(.authenticationFailed) }
            try await Self.expect(3...5, from: client)
            #expect(try await client.closeCode() == 4004)
        }
    }

    @Test func eachKindLeavesByItselfInTheEnd() async throws {
        try await RunningPort.run { _, gateway in
            gateway.pace.responseTime = .zero
            (gateway.pace.lowDelay, gateway.pace.backgroundDelay) = (.milliseconds(20), .milliseconds(40))
        } _: { port in
            let client = try await RawClient(port: port.port, group: port.group)
            try await client.identify()
            let kinds: [EventKind] = [.channelUnread, .messageCreate, .messageCreate, .messageCreate, .presenceUpdate]
            for (sequence, kind) in zip(2..., kinds) {
                port.sessions.deliver(["{}"], kind: kind)
                try await Self.expect(sequence...sequence, from: client)
            }
            try await client.close()
        }
    }

    /// A large event may be compressed at once, and then waits in another form than a small one.
    @Test(arguments: ["none", "permessage-deflate", "zlib-stream", "zstd-stream"], ["", "&batch=1"])
    func everyKindLeavesABusyConnectionThatFallsSilent(compression: String, batching: String) async throws {
        try await RunningPort.run { _, gateway in
            (gateway.pace.step, gateway.pace.responseTime) = (.microseconds(200), .zero)
            (gateway.pace.lowDelay, gateway.pace.backgroundDelay) = (.milliseconds(1), .milliseconds(1))
        } _: { port in
            let client = try await RawClient(port: port.port, group: port.group)
            /// Takes a frame, whether or not it is marked as compressed.
            func skipFrame() async throws {
                let frame = try await client.wait { buffer -> ServerFrame? in
                    guard let first = buffer.readableBytesView.first else { return nil }
                    buffer.setInteger(first & ~0x40, at: buffer.readerIndex)
                    return try ServerFrame.read(from: &buffer)
                }
                try #require(frame.opcode != 8, "the connection was closed")
            }
            try await client.upgrade(
                "/?v=10" + batching + (compression.hasSuffix("stream") ? "&compress=\(compression)" : ""),
                headers: compression == "permessage-deflate" ? "Sec-WebSocket-Extensions: \(compression)\r\n" : "")
            try await skipFrame()
            try await client.send(.text(#"{"op":2,"d":{"token":"person"}}"#))
            try await skipFrame()
            let body = Array(#"{"a":"\#(String(repeating: "a", count: PerMessageDeflate.minimumBytes))"}"#.utf8)
            for kind in EventKind.allCases {
                port.sessions.onEach { session in
                    guard let handler = session.transport as? GatewayHandler else { return }
                    session.deliver(StreamEvent(kind: .messageCreate, body: Array("{}".utf8)))
                    handler.flushSoon()
                    handler.flush()
                    handler.awaitsMemberList = true
                    session.deliver(StreamEvent(kind: kind, body: body))
                }
                for _ in 1...2 { try await skipFrame() }
            }
            try await client.close()
        }
    }
}
