import FluxCore
import FluxFiles
import FluxStore
import FluxTestSupport
import Foundation
import Testing

@testable import FluxRuntime

@Suite("DeletionJob")
struct DeletionJobTests {
    private static let age = PreparedQuery("test.age", "UPDATE files SET due = due - interval '2 days'")
    private static let left = PreparedQuery("test.left", "SELECT count(*) FROM files")

    /// A node with a directory of its own.
    private struct Site {
        let number: UInt16
        let root = FileManager.default.temporaryDirectory.path + "/flux-removal-\(UUID().uuidString)"
        let removal: DeletionJob

        init(_ number: UInt16, _ database: Database) async throws {
            self.number = number
            _ = try await LeaseStore(database).register(node: number, name: "node\(number)", lanes: 1, at: .now())
            removal = DeletionJob(database, storage: try DirectoryStorage(root: root), node: number)
        }

        func path(_ name: String) -> String { "\(root)/attachments/5/\(name)/n" }

        func holds(_ name: String) -> Bool { FileManager.default.fileExists(atPath: path(name)) }

        func put(_ name: String) throws {
            let folder = (path(name) as NSString).deletingLastPathComponent
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
            try Data([1]).write(to: URL(fileURLWithPath: path(name)))
        }
    }

    @Test("Of three nodes one is away when a file goes: it removes its own as soon as it is back")
    func absence() async throws {
        let test = try await TestPostgres.shared.database()
        defer { test.drop() }
        let database = try test.open()
        let sites = [try await Site(3, database), try await Site(4, database), try await Site(5, database)]
        defer { for site in sites { try? FileManager.default.removeItem(atPath: site.root) } }
        #expect(try await StoredFiles(database).beginUpload("10", at: "attachments/5/10/n"))
        for site in sites { try site.put("10") }
        let heartbeat = PreparedQuery(
            "test.heartbeat", "UPDATE nodes SET heartbeat_at = now() - $1 * interval '1 second' WHERE id = 5", [.int4])
        try await database.run(Statement(heartbeat, [.int(60)]))
        try await database.run(Statement(Self.age))
        for site in sites.dropLast() { try await site.removal.round() }
        #expect(sites.map { $0.holds("10") } == [false, false, true])
        try await database.run(Statement(heartbeat, [.int(0)]))
        try await sites[2].removal.round()
        #expect(!sites[2].holds("10"))
        await database.close()
    }

    @Test(
        "A file goes through the node that has it, whoever looks first; one that cannot be removed waits and holds up none"
    )
    func directories() async throws {
        let test = try await TestPostgres.shared.database()
        defer { test.drop() }
        let database = try test.open()
        let (one, other) = (try await Site(3, database), try await Site(4, database))
        defer { for site in [one, other] { try? FileManager.default.removeItem(atPath: site.root) } }
        let files = StoredFiles(database)
        for name in ["10", "11", "12"] { #expect(try await files.beginUpload(name, at: "attachments/5/\(name)/n")) }
        try one.put("10")
        try other.put("11")
        // Where a file should be is a directory that is not empty.
        try FileManager.default.createDirectory(atPath: other.path("12") + "/x", withIntermediateDirectories: true)

        try await one.removal.round()
        #expect(one.holds("10") && other.holds("11"), "uploads may still be taken up")
        try await database.run(Statement(Self.age))
        try await one.removal.round()
        #expect(!one.holds("10") && other.holds("11"))
        await #expect(throws: (any Error).self) { try await other.removal.round() }
        #expect(!other.holds("11") && other.holds("12"))

        try FileManager.default.removeItem(atPath: other.path("12"))
        for _ in 0..<2 {
            try await database.run(Statement(Self.age))
            for site in [one, other] { try await site.removal.round() }
        }
        #expect(try await database.run(Statement(Self.left)).first?.int(0) == 0)
        await database.close()
    }
}
