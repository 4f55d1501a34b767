import FluxConfiguration
import FluxCore
import FluxSecurity
import Foundation
import Testing

@testable import FluxData

struct BackupEncryptionTests {
    /// One bit changed, or the end cut off.
    private func damaged(_ bytes: [UInt8], _ random: inout SplitMix64) -> [UInt8] {
        var changed = bytes
        let index = Int.random(in: bytes.indices, using: &random)
        changed[index] ^= 1 << UInt8.random(in: 0..<8, using: &random)
        return Bool.random(using: &random) ? changed : Array(bytes[..<index])
    }

    @Test func aFileOpensWholeOrNotAtAll() throws {
        let (cipher, scratch) = (try BackupCipher(passphrase: Secret("a long passphrase")), try ScratchFolder())
        func read(_ stored: [UInt8], as name: String = "a") throws -> [UInt8] {
            let url = URL(fileURLWithPath: scratch.path + "/copy")
            try Data(stored).write(to: url)
            var reader = try BackupFileReader(FileHandle(forReadingFrom: url), name: name, cipher: cipher)
            var text: [UInt8] = []
            while let piece = try reader.next() { text += piece }
            return text
        }
        var random = SplitMix64(seed: 45)
        for size in [0, 1, 65_535, 65_536, 65_537, 131_072] {
            let (text, path) = ([UInt8](repeating: 7, count: size), "\(scratch.path)/\(size)")
            var writer = try BackupFileWriter(path: path, name: "a", cipher: cipher)
            try writer.write(Array(text[..<(size / 3)]))
            try writer.write(Array(text[(size / 3)...]))
            try writer.finish()
            let stored = Array(try Data(contentsOf: URL(fileURLWithPath: path)))
            #expect(try read(stored) == text)
            #expect(throws: CommandFailure.self) { try read(stored, as: "b") }
            let variants = (0..<50).map { _ in damaged(stored, &random) }
            for variant in variants + [Array(stored.dropLast(16)), stored + [0]] {
                #expect(throws: CommandFailure.self) { try read(variant) }
            }
        }
    }

    @Test func aValueOpensOnlyUnchangedUnderItsKeyAndPurpose() throws {
        let key = SealingKey(secret: "key".utf8)
        var random = SplitMix64(seed: 45)
        for size in 0..<200 {
            let text = (0..<size).map { _ in UInt8.random(in: 0...255, using: &random) }
            let sealed = try #require(key.seal(text, purpose: "a"))
            let changed = damaged(sealed, &random)
            #expect(key.open(sealed, purpose: "a") == text && key.open(changed, purpose: "a") == nil)
            #expect(key.open(sealed, purpose: "b") == nil && SealingKey().open(sealed, purpose: "a") == nil)
        }
    }

    @Test func aDailyBackupIsDueFromItsHourOn() {
        func at(_ hour: Int64) -> Timestamp { Timestamp(milliseconds: (20_000 * 24 + hour) * 3_600_000) }
        let settings = NodeConfiguration().backup
        #expect(!settings.isDue(at: at(26), after: [at(3)]))
        #expect(settings.isDue(at: at(27), after: [at(26)]))
        #expect(settings.isDue(at: at(5), after: [at(900)]))
    }
}
