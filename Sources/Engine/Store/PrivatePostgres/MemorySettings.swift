import Foundation

/// The private server's use of memory, which it shares with its node.
enum MemorySettings {
    /// What `initdb` writes, and is therefore not the operator's choice.
    private static let initialLine = "shared_buffers=128MB"

    /// - Parameters:
    ///   - memory: the machine's, in bytes.
    ///   - data: bytes in the databases. Even unused buffers take 2% of their size, so a small server gets few.
    ///   - configuration: the text of `postgresql.conf`. What the operator has set there is left out.
    static func settings(memory: Int, data: Int, configuration: String) -> [String: String] {
        let (memory, data) = (memory >> 20, data >> 20)
        var megabytes = [
            "shared_buffers": max(16, min(memory / 4, max(128, 2 * data))),
            "effective_cache_size": max(64, memory / 2),
            "maintenance_work_mem": max(16, min(memory / 32, 1_024)),
            "work_mem": max(4, min(memory / 1_024, 32)),
        ]
        for line in configuration.utf8.split(separator: UInt8(ascii: "\n")) {
            let setting = String(decoding: line.prefix { $0 != UInt8(ascii: "#") }.filter { $0 > 0x20 }, as: UTF8.self)
            if setting != initialLine { megabytes[setting.prefix { $0.isLetter || $0 == "_" }.lowercased()] = nil }
        }
        return megabytes.mapValues { "\($0)MB" }
    }

    /// Bytes in the databases of a server's data directory.
    static func dataSize(in directory: String) -> Int {
        let base = directory + "/base/"
        return ((try? FileManager.default.subpathsOfDirectory(atPath: base)) ?? []).reduce(0) { sum, path in
            var status = stat()
            return stat(base + path, &status) == 0 ? sum + Int(status.st_size) : sum
        }
    }
}
