import FluxAPI
import FluxCore
import FluxStore

/// Reads one channel's messages on Discord, oldest first, with their files.
struct ChannelReader: Sendable {
    /// Messages in the exporter's format.
    struct Piece: Sendable {
        var messages: [JSON] = []
        var files: DiscordDownloads.Files = [:]
        var last = MessageID(0)
    }

    /// A piece ends with the message that reaches this many files, which bounds the open files and the disk.
    private static let pieceFiles = 8
    private static let page = 100

    let channel: ChannelID
    /// Why the rest cannot be read.
    private(set) var problem: String?
    private let downloads: DiscordDownloads
    private let newest: MessageID?
    private let readsReactors: Bool
    /// Set if the guild is here already, so that no file is fetched for a message that has it.
    private let stored: (database: Database, guild: GuildID)?
    private var cursor: MessageID
    private var waiting: ArraySlice<(id: MessageID, json: JSON)> = []
    private var known: HistoryAdditions.Known?
    private var pins: [MessageID: JSON]?
    private var isOver: Bool

    /// - Parameter newest: the channel's `last_message_id`.
    init(
        _ channel: ChannelID, after cursor: MessageID, newest: MessageID?, downloads: DiscordDownloads,
        readsReactors: Bool,
        stored: (database: Database, guild: GuildID)?
    ) {
        (self.channel, self.cursor, self.newest) = (channel, cursor, newest)
        (self.downloads, self.readsReactors, self.stored) = (downloads, readsReactors, stored)
        isOver = newest.map { $0 <= cursor } ?? false
    }

    private var client: DiscordClient { downloads.client }
    private var path: String { "/channels/\(channel)/messages" }

    /// Nil at the end.
    mutating func next() async throws -> Piece? {
        do {
            if waiting.isEmpty, !isOver { try await readPage() }
        } catch let refusal as DiscordError where refusal.status != nil {
            problem = "messages skipped: \(refusal) Give the bot's role the Administrator permission, and move again."
        }
        guard !waiting.isEmpty else { return nil }
        var piece = Piece()
        while piece.files.count < Self.pieceFiles, let (id, json) = waiting.popFirst() {
            piece.last = id
            guard known?.excluded.contains(id) != true else { continue }
            let pinnedAt = json["pinned"] == true ? try await pinTime(of: id) : .none
            var message = downloads.format.message(json, pinnedAt: pinnedAt)
            if downloads.format.downloads(of: message).count > known?.stored[id]?.attachments.count ?? 0 {
                let fetched = try await downloads.withFiles(json, in: channel, pinnedAt: pinnedAt)
                message = fetched.message
                piece.files.merge(fetched.files) { first, _ in first }
            }
            piece.messages.append(
                readsReactors && known?.stored[id] == nil ? try await withReactors(message, id) : message)
        }
        return piece
    }

    private mutating func readPage() async throws {
        var page = try await self.page()
        // Discord also answers an empty page when it should not. The newest message tells, since `last_message_id` may be a deleted one.
        for attempt in 1...4 where page.isEmpty && newest != nil {
            guard let last = try await client.get("\(path)?limit=1").arrayValue?.first?["id"]?.snowflakeValue,
                last > cursor
            else { break }
            try await Task.sleep(for: .milliseconds(250 << attempt))
            page = try await self.page()
            if page.isEmpty, attempt == 4 {
                problem = "messages skipped: Discord keeps answering an empty page; move again later"
            }
        }
        cursor = page.last?.id ?? cursor
        isOver = page.isEmpty || page.count < Self.page && cursor >= newest ?? cursor
        if let stored {
            known = try await HistoryAdditions(in: channel, stored.database).known(page.map(\.id), guild: stored.guild)
        }
        waiting = page[...]
    }

    private func page() async throws -> [(id: MessageID, json: JSON)] {
        try await client.messages(in: channel, after: cursor)
    }

    private mutating func pinTime(of id: MessageID) async throws -> JSON? {
        if pins == nil {
            var (times, query) = ([MessageID: JSON](), "")
            for _ in 0..<10 {
                guard let page = try await client.getIfAllowed("\(path)/pins?limit=50\(query)") else { break }
                for item in page.elements("items") {
                    if let id = item["message"]?["id"]?.snowflakeValue { times[id] = item["pinned_at"] }
                }
                guard page["has_more"] == true, let last = page.elements("items").last?["pinned_at"]?.stringValue else {
                    break
                }
                query = "&before=\(PercentEncoding.encode(last))"
            }
            pins = times
        }
        return pins?[id]
    }

    /// Up to 10,000 people of each reaction.
    private func withReactors(_ message: JSON, _ id: MessageID) async throws -> JSON {
        var reactions: [JSON] = []
        for reaction in message.elements("reactions") {
            var users: [JSON] = []
            while let emoji = Emoji(exported: reaction["emoji"]),
                users.count < min(10_000, reaction["count"]?.intValue ?? 0)
            {
                let after = users.last?["id"]?.snowflakeValue ?? UserID(0)
                let list =
                    "\(path)/\(id)/reactions/\(PercentEncoding.encode(emoji.key))?limit=\(Self.page)&after=\(after)"
                let page = try await client.getIfAllowed(list)?.arrayValue ?? []
                users += page.map { downloads.format.person($0) }
                if page.count < Self.page { break }
            }
            reactions.append(reaction.overlaid(with: ["users": .array(users)]))
        }
        return message.overlaid(with: ["reactions": .array(reactions)])
    }
}

extension DiscordClient {
    /// The next 100 messages, oldest first and each once.
    func messages(in channel: ChannelID, after cursor: MessageID) async throws -> [(id: MessageID, json: JSON)] {
        var byID: [MessageID: JSON] = [:]
        for json in try await get("/channels/\(channel)/messages?limit=100&after=\(cursor)").arrayValue ?? [] {
            if let id = json["id"]?.snowflakeValue, id > cursor { byID[id] = json }
        }
        return byID.sorted { $0.key < $1.key }.prefix(100).map { ($0.key, $0.value) }
    }
}
