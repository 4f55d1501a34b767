import FluxCore
import Testing

@Suite struct SnowflakeHashingTests {
    /// Random hashes would fill 2,589 buckets, give or take 20.
    @Test(arguments: [0, 12, 22, 40, 51])
    func regularIDsSpreadOverATable(shift: Int) {
        let ids = (0..<4_096).map { Snowflake(UInt64($0) << shift) }
        #expect(Set(ids.map { $0._rawHashValue(seed: 0) & 4_095 }).count > 2_300)
        #expect(ids.allSatisfy(Set(ids).contains))
    }
}
