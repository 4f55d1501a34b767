import FluxCore
import FluxRealtime
import Testing

@Suite struct EncryptedWriteTests {
    /// Small writes go straight to the socket until it is full, and large ones through the channel.
    @Test(arguments: [[5_000], [10, 5_000, 20_000]])
    func aSlowReaderGetsEveryRecordInOrder(sizes: [Int]) async throws {
        try await WriteReentryTests.withTLSPort { port, tls in
            let client = try await RawClient(port: port.port, group: port.group, receiveBuffer: 65_536, tls: tls)
            try await client.identify()
            for sequences in [2..<1_100, 1_100..<1_110] {
                try await client.stopReading()
                for sequence in sequences {
                    let body = Array("\"\(String(repeating: "a", count: sizes[sequence % sizes.count]))\"".utf8)
                    await withCheckedContinuation { (delivered: CheckedContinuation<Void, Never>) in
                        port.sessions.onEach { session in
                            // This kind is written at once.
                            session.deliver(StreamEvent(kind: .channelDelete, body: body))
                            delivered.resume()
                        }
                    }
                }
                try await client.startReading()
                for sequence in sequences {
                    #expect(try await client.payload().hasPrefix(#"{"op":0,"s":\#(sequence),"#))
                }
            }
        }
    }
}
