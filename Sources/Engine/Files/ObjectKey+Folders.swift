import FluxCore

extension ObjectKey {
    /// The first segment of the files that test whether the storage works.
    package static let probeFolder = "probe"
    /// The first segment of the chunks of resumable uploads.
    package static let chunkFolder = "chunks"

    /// The key of a chunk, which names its range within the upload.
    package static func chunk(_ id: Snowflake, range: Range<Int>) -> ObjectKey? {
        ObjectKey([chunkFolder, "\(id)-\(range.lowerBound)-\(range.count)"])
    }

    /// Nil unless `chunk` has made the key.
    var chunkRange: Range<Int>? {
        guard segments.count == 2, segments[0] == Self.chunkFolder else { return nil }
        let numbers = segments[1].split(separator: "-").dropFirst().compactMap { UInt64($0) }.filter { $0 < 1 << 62 }
        return numbers.count == 2 ? Int(numbers[0])..<Int(numbers[0] + numbers[1]) : nil
    }

    package var belongsInBackup: Bool { segments[0] != Self.probeFolder && segments[0] != Self.chunkFolder }
}
