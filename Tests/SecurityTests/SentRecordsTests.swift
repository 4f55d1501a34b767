import NIOCore
import Testing

@testable import FluxSecurity

/// The key for the kernel, on any kernel. `test_kernel_tls.py` tries the kernel itself.
@Suite struct SentRecordsTests {
    private static func carry(from sender: TLSConnection, to receiver: TLSConnection) {
        receiver.receive(sender.takeOutput())
    }

    @Test(arguments: [0, 1, 300]) func theKeyContinuesWhereOpenSSLStopped(records: Int) throws {
        let authority = try TestCertificates.authority()
        func connection(_ configuration: TLSConfiguration) throws -> TLSConnection {
            var configuration = configuration
            configuration.usesKernel = true
            return try TLSConnection(context: TLSContextHandle(configuration), serverName: nil)
        }
        let server = try connection(.server(identity: authority.issue(TestCertificates.request("localhost"))))
        let client = try connection(.init(role: .client(authoritiesPEM: authority.identity.certificateChainPEM)))
        for (one, other) in [(client, server), (server, client), (client, server), (server, client)] {
            _ = one.handshake()
            Self.carry(from: one, to: other)
        }
        for _ in 0..<records { _ = server.write([1]) }
        Self.carry(from: server, to: client)

        let key = try #require(server.takeSendingKey())
        #expect(server.takeSendingKey() == nil)
        #expect(client.takeSendingKey() == nil)
        let number: [UInt8] = [0, 0, 0, 0] + Array(buffer: ByteBuffer(integer: key.record))
        let (header, nonce): ([UInt8], [UInt8]) = ([23, 3, 3, 0, 18], zip(key.iv, number).map { $0 ^ $1 })
        let sealed = AuthenticatedCipher(.aes256GCM, key: key.key)?.seal([2, 23], nonce: nonce, header: header) ?? []
        client.receive(ByteBuffer(bytes: header + sealed))
        var plain = ByteBuffer()
        while case .advanced = client.read(into: &plain) {}
        let expected: [UInt8] = Array(repeating: 1, count: records) + [2]
        #expect(Array(buffer: plain) == expected)
    }
}
