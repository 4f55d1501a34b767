import FluxCore
import Testing

@testable import FluxData
@testable import FluxFiles

struct BackupFormatTests {
    /// Seeded variants of a text: a few bytes changed, and every second one cut short.
    private func variants(of bytes: [UInt8]) -> [[UInt8]] {
        var random = SplitMix64(seed: 23)
        return (0..<2_000).map { round in
            var changed = bytes
            for _ in 0..<2 {
                changed[.random(in: bytes.indices, using: &random)] = Array("./\n<9a\0é".utf8).randomElement(
                    using: &random)!
            }
            return round.isMultiple(of: 2) ? changed : Array(changed.prefix(.random(in: bytes.indices, using: &random)))
        }
    }

    @Test func noListLeadsOutOfItsDirectory() throws {
        let parts = BackupEntry.Part.allCases.map(\.rawValue)
        let entries = (parts + ["files/a/b/c"]).map { BackupEntry(name: $0, digest: String(repeating: "0", count: 64)) }
        let list = entries.flatMap(\.line.utf8)
        #expect(try BackupEntry.parse(list) == entries)
        let names = variants(of: list).flatMap { (try? BackupEntry.parse($0)) ?? [] }.map(\.name).filter {
            !parts.contains($0)
        }
        #expect(names.count > 100 && names.allSatisfy { $0.hasPrefix("files/") && !$0.contains(".") })
    }

    @Test func aManifestThatIsReadCanBeWrittenAgain() throws {
        let manifest = BackupManifest(
            begunAt: Timestamp(milliseconds: 1_800_000_000_000), schema: 19, postgres: 15, fileCount: 3)
        for read in [manifest] + variants(of: manifest.json.encoded()).compactMap({ try? BackupManifest(parsing: $0) })
        {
            #expect(try BackupManifest(parsing: read.json.encoded()) == read)
        }
    }

    @Test func aBucketsListIsWholeOrRefused() throws {
        let page = Array(
            """
            <ListBucketResult><IsTruncated>true</IsTruncated><KeyCount>2</KeyCount><Contents><Key>a/b</Key></Contents>\
            <Contents><Key>a/</Key></Contents><NextContinuationToken>x/y=</NextContinuationToken></ListBucketResult>
            """.utf8)
        #expect(try ObjectListing(page, prefix: "").keys.map(\.description) == ["a/b"])
        for variant in variants(of: page) {
            guard let listing = try? ObjectListing(variant, prefix: "") else { continue }
            #expect(variant.count == page.count && listing.continuation != nil)
        }
    }
}
