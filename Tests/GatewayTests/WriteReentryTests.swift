import FluxCluster
import FluxCore
import FluxRealtime
import FluxSecurity
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import Testing

@testable import FluxGateway

/// Inside a write that fails the channel reads what is left in the socket, and ends.
@Suite struct WriteReentryTests {
    /// Two loops, so that somebody is served while the other one is held.
    static func withTLSPort(_ body: (RunningPort, TLSContext) async throws -> Void) async throws {
        let now = Timestamp.now()
        let (from, until) = (now.adding(seconds: -3600), now.adding(seconds: 3600))
        let authority = try CertificateAuthority.generate(commonName: "Test", validFrom: from, validUntil: until)
        let identity = try authority.issue(
            .init(commonName: "localhost", hostNames: ["localhost"], validFrom: from, validUntil: until))
        let server = try TLSContext(.server(identity: identity))
        let client = try TLSContext(
            TLSConfiguration(role: .client(authoritiesPEM: authority.identity.certificateChainPEM)))
        try await RunningPort.run { port, gateway in
            port.tls = server
            gateway.unsentByteLimit = 64 << 20
        } _: { port in
            try await body(port, client)
        }
    }

    /// A client that says something, and is gone before it is written to: the write finds what it said.
    @Test func aClientThatWasCutOffAfterAHeartbeatHarmsNobody() async throws {
        let clients = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        try await Self.withTLSPort { port, tls in
            let lost = try await RawClient(port: port.port, group: clients, tls: tls)
            try await lost.identify()
            let isHeld = NIOLockedValueBox(false)
            let isGone = NIOLockedValueBox(false)
            port.sessions.onEach { session in
                isHeld.withLockedValue { $0 = true }
                while !isGone.withLockedValue({ $0 }) {}
                session.deliver(StreamEvent(kind: .messageCreate, body: Array("{}".utf8)))
            }
            while !isHeld.withLockedValue({ $0 }) { try await Task.sleep(for: .milliseconds(1)) }
            try await lost.send(.text(#"{"op":1,"d":41}"#))
            try await lost.reset()
            isGone.withLockedValue { $0 = true }
            while !port.sessions.journal.withLockedValue({ $0.contains("detach nil") }) {
                try await Task.sleep(for: .milliseconds(1))
            }
            // It was read inside the write.
            #expect(port.sessions.journal.withLockedValue { $0.contains("heartbeat 41") })
            for _ in 0..<2 {
                let other = try await RawClient(port: port.port, group: clients, tls: tls)
                try await other.identify()
                try await other.close()
            }
        }
        try await clients.shutdownGracefully()
    }
}
