import FluxAPI
import FluxCore
import FluxFiles
import FluxStore

/// Compares one channel's messages, files and pins in the manifest with what is stored, a page at a time.
struct ChannelCheck: Sendable {
    /// What one message lacks.
    struct Damage: Sendable {
        var lacksPin = false
        var lacksFiles = false
        /// The files that it shows, and that have no row or no object.
        var lost: Set<AttachmentID> = []
        /// Whether somebody here may have changed its files.
        var isChanged = false
        var isPinned = false
        /// The files that it showed at the check.
        var files: [AttachmentID] = []

        /// - Parameter stored: as it is by now.
        func repair(of stored: Message, by source: ExportedMessage) -> FileRepair {
            let never = Timestamp(microseconds: .min)
            let isEditedHere = stored.editedAt ?? never > source.json.moment("timestampEdited") ?? never
            // The manifest does not know how many files the bridge has stored.
            let isModerated = stored.flags & MessageLimits.bridgedFlag != 0 && stored.hasRemovedFile(of: source)
            return FileRepair(
                stored: stored, lost: lost,
                isChanged: isChanged || isEditedHere || isModerated || stored.storedFiles.map(\.id) != files)
        }
    }

    /// Objects that are looked up side by side.
    private static let concurrency = 8

    private(set) var counts = MoveCheck.Counts()
    private let channel: ChannelID
    private let manifest: MoveManifest
    private let server: ServerData
    private var cursor: MessageID? = MessageID(0)

    init(_ channel: ChannelID, of guild: GuildID, in server: ServerData) {
        (self.channel, self.server) = (channel, server)
        manifest = MoveManifest(of: guild, in: server.database)
    }

    /// The messages of the next page that are missing or lack something. Nil at the end.
    mutating func next() async throws -> [MessageID: Damage]? {
        guard let last = cursor else { return nil }
        let page = try await manifest.page(of: channel, after: last)
        cursor = page.next
        counts.add(.messages, read: page.count, missing: page.missing.count)
        var damaged = Dictionary(uniqueKeysWithValues: page.missing.map { ($0, Damage()) })
        for entry in page.entries where page.missing.contains(entry.id) {
            counts.add(.files, read: entry.filesRead, missing: entry.filesRead)
            if entry.isPinned { counts.add(.pins, read: 1, missing: 1) }
        }
        let entries = page.entries.filter { !page.missing.contains($0.id) }
        for start in stride(from: 0, to: entries.count, by: Messages.pageLimit) {
            damaged.merge(try await compare(Array(entries[start...].prefix(Messages.pageLimit)))) { $1 }
        }
        return damaged
    }

    private mutating func compare(_ entries: [MoveManifest.Entry]) async throws -> [MessageID: Damage] {
        let messages = try await BridgedMessages(in: channel, server.database)
            .messages(remote: entries.map(\.id), guild: manifest.guild)
        let rows = try await manifest.uploads(of: messages.values.map(\.id), in: channel)
        let files = messages.values.flatMap(\.storedFiles)
        let absent = try await absent(of: files)
        // A new copy would not be in quarantine.
        let quarantined = try await manifest.quarantined(among: files.map(\.id))
        var damaged: [MessageID: Damage] = [:]
        for entry in entries {
            guard let message = messages[entry.id] else { continue }
            let shown = message.storedFiles.map(\.id)
            let rowless = message.isCrosspostCopy ? [] : message.attachments.map(\.id).filter { !rows.contains($0) }
            var damage = Damage(lacksPin: entry.isPinned && !message.pinned, isPinned: entry.isPinned, files: shown)
            damage.lost = absent.intersection(shown).union(rowless).subtracting(quarantined)
            damage.isChanged =
                entry.isChanged || shown.count < entry.filesStored || message.hasExpiredFiles
                || !quarantined.isDisjoint(with: shown)
            var unfetched = message.hasExpiredFiles ? 0 : entry.filesRead - entry.filesStored
            if damage.isChanged { unfetched = min(unfetched, message.standInCount) }
            damage.lacksFiles = unfetched + damage.lost.count > 0
            counts.add(.files, read: shown.count + unfetched, missing: unfetched + damage.lost.count)
            if entry.isPinned { counts.add(.pins, read: 1, missing: damage.lacksPin ? 1 : 0) }
            if damage.lacksPin || damage.lacksFiles { damaged[entry.id] = damage }
        }
        return damaged
    }

    /// Those whose object has another size, or is neither in the storage nor on its way from another node.
    private func absent(of files: [StoredFile]) async throws -> Set<AttachmentID> {
        let (storage, copies, channel) = (server.storage, server.copies, channel)
        let areStored = try await boundedMap(files, concurrency: Self.concurrency) { file -> Bool in
            guard let key = ObjectKey.ofAttachment(file.id, named: file.name, in: channel) else { return false }
            // In this order, because the copy may arrive in between.
            if try await copies?.isAwaited(key.description) == true { return true }
            guard let size = try await Self.size(of: key, in: storage) else { return false }
            return size == file.size ?? size
        }
        return Set(zip(files, areStored).filter { !$0.1 }.map(\.0.id))
    }

    /// Reads one byte, so that a bucket sends no more.
    private static func size(of key: ObjectKey, in storage: any ObjectStorage) async throws -> Int? {
        do {
            guard let object = try await storage.open(key, range: .from(0, through: 0)) else { return nil }
            while try await object.reader.next() != nil {}
            return object.size
        } catch StorageError.unsatisfiable(let size) { return size }
    }
}
