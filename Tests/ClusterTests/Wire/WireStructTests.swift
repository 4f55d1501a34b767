import FluxCore
import FluxFuzzing
import FluxSecurity
import Testing

@testable import FluxCluster

@Suite struct WireStructTests {
    private struct Optionals: WireRecord, Equatable {
        var flag: Bool?
        var text: String?
        var real: Double?
        var int: Int?
        var int32: Int32?
        var int64: Int64?
        var byte: UInt8?
        var uint16: UInt16?
        var uint32: UInt32?
        var uint64: UInt64?
        var id: Snowflake?

        static let full = Optionals(
            flag: false, text: "a", real: 0, int: -1, int32: 2, int64: 3, byte: 200, uint16: 7, uint32: 8, uint64: 9,
            id: Snowflake(10))
    }

    private struct Tree: WireStruct, Equatable {
        var name = ""
        var children: [Tree] = []
        var leaf: Optionals?
        var ids: Set<Snowflake> = []
        var table: [Snowflake: String] = [:]
    }

    private func record(_ fields: [UInt8]...) -> [UInt8] { [UInt8(fields.joined().count), 0, 0, 0] + fields.joined() }

    private func expect<Value: WireCodable & Equatable>(_ value: Value, is bytes: [UInt8]) throws {
        #expect(value.encoded() == bytes, "\(value)")
        #expect(try Value(decoding: bytes) == value)
    }

    @Test func propertiesAreWrittenInOrderWithoutNames() throws {
        try expect(Optionals(), is: record(Array(repeating: 0, count: 11)))
        try expect(
            Optionals.full,
            is: record(
                [1, 0], [1, 1, 97], [1, 0, 0, 0, 0, 0, 0, 0, 0], [1, 1], [1, 4], [1, 6], [1, 200], [1, 7], [1, 8],
                [1, 9],
                [1, 10]))
        try expect(
            Tree(
                name: "a", children: [Tree()], ids: [Snowflake(9), Snowflake(8)],
                table: [Snowflake(7): "c", Snowflake(6): "b"]),
            is: [1, 97, 1, 0, 0, 0, 0, 0, 0, 0, 2, 8, 9, 2, 6, 7, 2, 1, 98, 1, 99])
    }

    @Test func theReadersLimitsHold() {
        let bytes = Tree(name: "abc", children: [Tree(), Tree()], leaf: .full).encoded()
        #expect(throws: WireError.limitExceeded("bytes")) {
            try Tree(decoding: bytes, limits: .init(maximumByteCount: 2))
        }
        #expect(throws: WireError.limitExceeded("elements")) {
            try Tree(decoding: bytes, limits: .init(maximumElementCount: 1))
        }
        #expect(throws: WireError.limitExceeded("depth")) {
            try Tree(decoding: Array(repeatElement([0, 1], count: 50_000).joined()))
        }
        for length in bytes.indices {
            #expect(throws: WireError.truncated) { try Tree(decoding: Array(bytes.prefix(length))) }
        }
    }

    @Test func damagedBytesAreReadOrRefused() async throws {
        var generator = FuzzGenerator(seed: 3)
        let bytes = Tree(name: "a", children: [Tree(leaf: .full)], ids: [Snowflake(1)], table: [Snowflake(2): "b"])
            .encoded()
        var accepted = 0
        let rounds = FuzzBudget.inputs / 10
        for await _ in GivingWay(0..<rounds) {
            guard let tree = try? Tree(decoding: generator.mutate(bytes, alphabet: [0, 1, 0x7F, 0x80, 0xFF])) else {
                continue
            }
            accepted += 1
            try #require(try Tree(decoding: tree.encoded()).encoded() == tree.encoded())
        }
        #expect(accepted > 0 && accepted < rounds)
    }

    /// The bytes are those of the last release (I10).
    @Test func theClustersStructsKeepTheirLayout() throws {
        let (one, two) = (NodeID(rawValue: 1)!, NodeID(rawValue: 2)!)
        let versions = WireVersionRange(oldest: WireVersion(rawValue: 20), current: WireVersion(rawValue: 200))
        let (address, addressBytes) = (PeerAddress(host: "h", port: 3), record([1, 104, 3]))
        let (member, memberBytes) = (
            JoinMember(name: "n", node: two, address: address), record([1, 110, 2], addressBytes)
        )
        let cluster = ClusterID.random()
        try expect(NodeIdentity(name: "n", id: two, incarnation: 4), is: record([1, 110, 2, 8]))
        try expect(Route(slot: Slot(rawValue: 5)!, node: two, epoch: 3), is: [5, 2, 6])
        try expect(
            HealthRumour(node: one, incarnation: 4, refutation: 5, health: .dead, accuser: two),
            is: record([1, 8, 5, 3, 2]))
        try expect(
            JoinRequest(
                versions: versions, cluster: cluster, secret: [7], name: "n", address: address, signingRequest: [8]),
            is: record([20, 200, 16], cluster.bytes, [1, 7, 1, 110], addressBytes, [1, 8]))
        try expect(
            JoinGrant(
                node: one, certificateChainPEM: [5], authorityCertificatePEM: [6], authorityKeyPEM: [7],
                members: [member],
                databaseURL: "u"),
            is: record([1, 1, 5, 1, 6, 1, 7, 1], memberBytes, [1, 117]))
    }

    @Test func valuesThatNoPeerSendsAreRefused() {
        #expect(throws: WireError.malformed("host")) { try PeerAddress(decoding: record([1, 32, 3])) }
        #expect(throws: WireError.malformed("versions in the wrong order")) { try WireVersionRange(decoding: [2, 1]) }
        #expect(throws: WireError.malformed("no such node")) { try Route(decoding: [5, 0x80, 8, 6]) }
        #expect(throws: WireError.malformed("no such slot")) { try Route(decoding: [0x80, 8, 2, 6]) }
        for health: UInt8 in [0, 5] {
            #expect(throws: WireError.unknownCase(UInt64(health))) {
                try HealthRumour(decoding: record([1, 8, 5, health, 2]))
            }
        }
    }
}
