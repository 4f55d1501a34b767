import FluxCluster
import FluxCore
import FluxRealtime
import Testing

@testable import FluxCommands

/// The bytes of a command, as nodes of each wire version read them.
@Suite struct CommandHeaderTests {
    private func bytes(_ operation: some CommandOperation, version: UInt8) -> [UInt8] {
        Command(caller: Caller(userID: UserID(7), isBot: true), reason: "a", idempotencyKey: 9, operation: operation)
            .encoded(version: WireVersion(rawValue: version))
    }

    @Test func allOwnersShareOneHeader() {
        let expected: [UInt8] = [7, 1, 1, 1, 97, 9, 1, 0]
        for version: UInt8 in [15, 16] {
            #expect(bytes(GuildOperation.create, version: version) == expected)
            #expect(bytes(ChannelOperation.get, version: version) == expected)
        }
        #expect(bytes(UserOperation.get, version: 15) == expected)
    }
}
