import FluxConfiguration
import FluxCore

/// Gives a channel's messages by growing id, each once. Of two copies, that of the later export wins.
struct ChannelMerge {
    /// Messages that may wait for older ones. Only a shuffled file gets near it.
    private static let waitingLimit = 100_000

    private var stretches: ArraySlice<ExportedGuild.Stretch>
    private var waiting: [MessageID: (message: ExportedMessage, exportedAt: Timestamp)] = [:]
    private let stored: MessageID
    private let folder: ExportFolder
    private let now: Timestamp

    /// - Parameter stored: messages up to this one are left out.
    init(_ stretches: [ExportedGuild.Stretch], after stored: MessageID, in folder: ExportFolder, now: Timestamp) {
        self.stretches = stretches.sorted { $0.ids.lowerBound < $1.ids.lowerBound }[...]
        self.stored = stored
        self.folder = folder
        self.now = now
    }

    /// Reads one stretch. Returns the messages that no later stretch can precede, and the stretch's size. A skipped one has no bytes.
    mutating func next() throws -> (messages: [ExportedMessage], count: Int, bytes: Int)? {
        guard let stretch = stretches.popFirst() else { return nil }
        let isNew = stretch.ids.upperBound > stored
        if isNew { try read(stretch) }
        let bound = stretches.first?.ids.lowerBound ?? .maximum
        let ready = waiting.keys.filter { $0 < bound }.sorted()
        let messages = ready.compactMap { waiting.removeValue(forKey: $0)?.message }
        return (messages, stretch.count, isNew ? stretch.end - stretch.start.offset : 0)
    }

    private mutating func read(_ stretch: ExportedGuild.Stretch) throws {
        var scanner = ExportScanner(from: stretch.start, to: stretch.end, try folder.source(of: stretch.file))
        var count = 0
        while let item = try scanner.next() {
            // The survey has named the broken ones.
            guard case .message(let json, let start, _) = item,
                let message = try? ExportedMessage(json, file: stretch.file, line: start.line, now: now)
            else { continue }
            count += 1
            guard message.id > stored, waiting[message.id].map({ $0.exportedAt <= stretch.exportedAt }) ?? true else {
                continue
            }
            waiting[message.id] = (message, stretch.exportedAt)
        }
        guard count == stretch.count else {
            throw CommandFailure(.failure, "\(stretch.file) changed during the import")
        }
        guard waiting.count <= Self.waitingLimit else {
            throw CommandFailure(
                .failure, "\(stretch.file): over \(Self.waitingLimit) messages are out of order; sort them by id")
        }
    }
}
