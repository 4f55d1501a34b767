extension ObjectKey {
    /// The first segment of the files that test whether the storage works.
    package static let probeFolder = "probe"
    /// The first segment of the chunks of resumable uploads.
    package static let chunkFolder = "chunks"

    package var belongsInBackup: Bool { segments[0] != Self.probeFolder && segments[0] != Self.chunkFolder }
}
