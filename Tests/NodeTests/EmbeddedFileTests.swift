import CEmbedded
import FluxAPI
import Foundation
import Testing

@testable import FluxStore

@Suite struct EmbeddedFileTests {
    private let sources = URL(filePath: "../../Sources/", relativeTo: URL(filePath: #filePath))

    private func bytes(_ path: String) throws -> [UInt8] { Array(try Data(contentsOf: sources.appending(path: path))) }

    @Test func eachMigrationHasTheBytesOfItsFile() throws {
        let folder = "Engine/Store/Migrations/"
        let files = try FileManager.default.contentsOfDirectory(atPath: sources.appending(path: folder).path).sorted()
        #expect(files == Migration.all.map { String(format: "%04d_", $0.number) + $0.name + ".sql" })
        for (file, migration) in zip(files, Migration.all) {
            #expect(try bytes(folder + file) == migration.sql, "\(file)")
        }
    }

    @Test func eachPictureHasTheBytesOfItsFile() throws {
        let folder = "C/CEmbedded/pictures/"
        for file in try FileManager.default.contentsOfDirectory(atPath: sources.appending(path: folder).path) {
            #expect(try bytes(folder + file) == EmbeddedPicture(String(file.dropLast(4))).bytes, "\(file)")
        }
        #expect(EmbeddedPicture("missing").bytes.isEmpty)
    }

    @Test func theOtherTextsHaveTheBytesOfTheirFiles() throws {
        let texts = [
            "Node/API/Features/Previews/Resources/html_entities.txt": flux_html_entities,
            "Node/Data/Slack/Resources/slack_emoji.txt": flux_slack_emoji,
            "Node/BotRun/Preload/preload.c": flux_preload_source,
        ]
        for (path, text) in texts { #expect(try bytes(path) == Array(String(cString: text).utf8), "\(path)") }
    }
}
