import NIOCore
import Testing

@testable import FluxGateway

/// The bound on what all connections hold together (I8).
@Suite struct SendBudgetTests {
    final class Connection {}

    private let connections = (0..<4).map { _ in Connection() }

    private func time(_ seconds: Int64) -> NIODeadline { .uptimeNanoseconds(1) + .seconds(seconds) }

    private func closed(by budget: inout SendBudget<Connection>, at seconds: Int64) -> [Int] {
        budget.takeExcess(at: time(seconds)).compactMap { one in connections.firstIndex { $0 === one } }
    }

    @Test func theLargestGoOnceTheLimitIsPassed() {
        var budget = SendBudget<Connection>(limit: 800)
        for (connection, count) in zip(connections, [150, 240, 210, 200]) {
            budget.hold(count, for: connection, at: time(0))
        }
        #expect(closed(by: &budget, at: 60) == [])
        budget.hold(300, for: connections[0], at: time(60))
        #expect(closed(by: &budget, at: 60) == [0])
        for connection in connections.prefix(2) { budget.release(connection) }
        #expect(budget.byteCount == 410)
    }

    @Test func thoseThatDoNotReadGoBeforeALargerNewcomer() {
        var budget = SendBudget<Connection>(limit: 800)
        for connection in connections.prefix(3) { budget.hold(50, for: connection, at: time(0)) }
        // Only the third has read its write.
        budget.release(connections[2])
        for (connection, count) in zip(connections, [100, 110, 120, 560]) {
            budget.hold(count, for: connection, at: time(5))
        }
        #expect(closed(by: &budget, at: 5) == [1, 0])
    }

    @Test func oneConnectionMayExceedTheLimit() {
        var budget = SendBudget<Connection>(limit: 800)
        for (connection, count) in zip(connections, [900, 1000]) { budget.hold(count, for: connection, at: time(0)) }
        #expect(closed(by: &budget, at: 0) == [1])
        #expect(closed(by: &budget, at: 60) == [])
    }

    @Test func slowClientsWithinTheirOwnLimitsAreClosedAndAReaderNoticesNothing() async throws {
        try await RunningPort.run { _, gateway in
            gateway.unsentByteLimit = 64 << 20
            gateway.sendMemory = 256 << 10
        } _: { port in
            var clients: [RawClient] = []
            for _ in 0..<6 {
                let slow = try await RawClient(port: port.port, group: port.group, receiveBuffer: 4096)
                try await slow.identify()
                try await slow.stopReading()
                clients.append(slow)
            }
            let fast = try await RawClient(port: port.port, group: port.group)
            try await fast.identify()
            for sequence in 2..<50 {
                port.sessions.deliver(["\"\(String(repeating: "x", count: 30_000))\""])
                #expect(try await fast.payload().hasPrefix(#"{"op":0,"s":\#(sequence),"#))
            }
            // One stays on each of the two loops.
            try await port.sessions.waitForCutOff(of: 4)
            try await fast.send(.text(#"{"op":1,"d":null}"#))
            #expect(try await fast.payload() == #"{"op":11,"s":null,"t":null,"d":null}"#)
            for client in clients { try? await client.close() }
        }
    }
}
