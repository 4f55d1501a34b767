import FluxAPI
import FluxCore
import FluxStore

/// Reads one channel's messages on Discord, oldest first, with their files. In a guild that is here it begins with those that the check misses.
struct ChannelReader: Sendable {
    /// Messages in the exporter's format.
    struct Piece: Sendable {
        var messages: [JSON] = []
        var files: DiscordDownloads.Files = [:]
        var share: FileBudget.Share?
        /// The channel's new cursor; nil for messages that are read again.
        var last: MessageID?
        /// For each message, how many of its files could not be fetched.
        var unfetched: [MessageID: Int] = [:]
        var damaged: [MessageID: ChannelCheck.Damage] = [:]
        /// Damaged messages that Discord no longer has.
        var gone: [MessageID] = []
        /// Why Discord's file server has not given all files. Without messages, the reader is still retrying.
        var outage: String?
    }

    private static let page = 100

    let channel: ChannelID
    /// Why the rest cannot be read.
    private(set) var problem: String?
    private let downloads: DiscordDownloads
    private let budget: FileBudget
    private let newest: MessageID?
    private let hasPins: Bool
    private let readsReactors: Bool
    /// Set if the guild is here already, so that no file is fetched for a message that has it.
    private let stored: (database: Database, guild: GuildID)?
    private var cursor: MessageID
    private var waiting: ArraySlice<(id: MessageID, json: JSON)> = []
    private var known: KnownHistory?
    private var pins: [MessageID: JSON]?
    private var isOver: Bool
    /// Nil once its messages have been read again.
    private var check: ChannelCheck?
    /// Of the check's current page.
    private var damaged: [MessageID: ChannelCheck.Damage] = [:]
    private var unrepaired: ArraySlice<MessageID> = []
    /// Attempts at the next piece that an outage has ended.
    private var failures = 0

    /// - Parameter newest: the channel's `last_message_id`.
    init(
        _ channel: ChannelID, after cursor: MessageID, newest: MessageID?, hasPins: Bool, downloads: DiscordDownloads,
        budget: FileBudget, readsReactors: Bool, stored: (database: Database, guild: GuildID)?, check: ChannelCheck?
    ) {
        (self.channel, self.cursor, self.newest) = (channel, cursor, newest)
        (self.downloads, self.readsReactors, self.stored) = (downloads, readsReactors, stored)
        (self.budget, self.check, self.hasPins) = (budget, check, hasPins)
        isOver = newest.map { $0 <= cursor } ?? false
    }

    private var client: DiscordClient { downloads.client }
    private var path: String { "/channels/\(channel)/messages" }

    /// When each pinned message was pinned. It is complete at the end.
    var pinTimes: [MessageID: Timestamp] {
        (pins ?? [:]).compactMapValues { $0.stringValue.flatMap { Timestamp(iso8601: $0) } }
    }

    /// Nil at the end.
    mutating func next() async throws -> Piece? {
        do {
            if hasPins { try await readPins() }
            if waiting.isEmpty, check != nil, let gone = try await readDamaged() { return Piece(gone: [gone]) }
            if waiting.isEmpty, !isOver { try await readPage() }
        } catch let refusal as DiscordError where refusal.status != nil {
            problem = "messages skipped: \(refusal) Give the bot's role the Administrator permission, and move again."
        }
        guard !waiting.isEmpty else { return nil }
        if failures > 0 { try await Task.sleep(for: DiscordDownloads.pauses[failures - 1]) }
        let (piece, count) = try await makePiece()
        if let outage = piece.outage, failures < DiscordDownloads.pauses.count {
            failures += 1
            return Piece(outage: outage)
        }
        (waiting, failures) = (waiting.dropFirst(count), 0)
        return piece
    }

    /// Of the first `count` waiting messages, whose files are fetched side by side.
    private mutating func makePiece() async throws -> (piece: Piece, count: Int) {
        var (piece, load, count) = (Piece(), FileBudget.Load(), 0)
        var (ids, wanted) = ([MessageID](), [(index: Int, json: JSON, pinnedAt: JSON?)]())
        for (id, json) in waiting {
            if known?.excludes(id, isDamaged: damaged[id] != nil) != true {
                let pinnedAt = try await pinTime(of: json["pinned"] == true ? id : noticedPin(json))
                let message = downloads.format.message(json, pinnedAt: pinnedAt)
                let files = downloads.format.downloads(of: message).count
                if damaged[id]?.lacksFiles == true || files > known?.stored[id]?.attachments.count ?? 0 {
                    let own = FileBudget.Load(files: files, bytes: Self.bytes(of: json))
                    guard load.hasRoom(for: own, within: FileBudget.ofPiece) else { break }
                    load = load.adding(own)
                    wanted.append((ids.count, json, pinnedAt))
                }
                ids.append(id)
                piece.messages.append(message)
                piece.damaged[id] = damaged[id]
            }
            (piece.last, count) = (check == nil ? id : nil, count + 1)
        }
        piece.share = try await budget.take(load)
        let fetched = try await boundedMap(wanted, concurrency: FileBudget.ofPiece.files) { [downloads, channel] one in
            try await downloads.withFiles(one.json, in: channel, pinnedAt: one.pinnedAt)
        }
        for (one, result) in zip(wanted, fetched) {
            piece.messages[one.index] = result.message
            piece.files.merge(result.files) { first, second in first.failure == nil ? first : second }
        }
        piece.outage = piece.files.values.compactMap(\.outage).first
        for (index, _, _) in wanted {
            let (message, here) = (piece.messages[index], known?.stored[ids[index]])
            let text = message["content"]?.stringValue ?? ""
            // A picture of another site is no file of the message, unless the bridge has left a link in its place.
            let failed = downloads.format.downloads(of: message).count { address in
                guard piece.files[address]?.failure != nil else { return false }
                if let here, here.standIns(for: BridgeFiles.path(address), beyond: text) > 0 { return true }
                return client.isOfDiscord(address)
                    || message.elements("attachments").contains { $0["url"] == .string(address) }
            }
            if failed > 0 { piece.unfetched[ids[index]] = failed }
        }
        for (index, id) in ids.enumerated() where readsReactors && known?.stored[id] == nil {
            piece.messages[index] = try await withReactors(piece.messages[index], id)
        }
        return (piece, count)
    }

    /// The stated size of a message's attachments.
    private static func bytes(of json: JSON) -> Int {
        let parts = [json] + json.elements("message_snapshots").compactMap { $0["message"] }
        return parts.flatMap { $0.elements("attachments") }.reduce(0) { sum, file in
            sum + min(max(0, file["size"]?.intValue ?? 0), ExportFolder.fileLimit)
        }
    }

    /// Reads the next messages that the check misses, as many as one page has. Returns the first if Discord no longer has it.
    private mutating func readDamaged() async throws -> MessageID? {
        while unrepaired.isEmpty, let found = try await check?.next() {
            (damaged, unrepaired) = (found, found.keys.sorted()[...])
        }
        guard let first = unrepaired.first else {
            (check, damaged) = (nil, [:])
            return nil
        }
        var page = try await client.messages(in: channel, after: MessageID(first.rawValue - 1))
        if page.first?.id != first {
            do {
                page = [(first, try await client.get("\(path)/\(first)"))]
            } catch let refusal as DiscordError where refusal.code == APIError.unknownMessage.code {
                return unrepaired.popFirst()
            }
        }
        var taken: [(id: MessageID, json: JSON)] = []
        for message in page where message.id == unrepaired.first {
            taken.append(message)
            unrepaired.removeFirst()
        }
        try await enqueue(taken)
        return nil
    }

    private mutating func readPage() async throws {
        var page = try await self.page()
        // Discord also answers an empty page when it should not. The newest message tells, since `last_message_id` may be a deleted one.
        for attempt in 1...4 where page.isEmpty && newest != nil {
            guard let last = try await client.get("\(path)?limit=1").arrayValue?.first?["id"]?.snowflakeValue,
                last > cursor
            else { break }
            try await Task.sleep(for: Backoff(first: .milliseconds(500), longest: .seconds(4)).delay(after: attempt))
            page = try await self.page()
            if page.isEmpty, attempt == 4 {
                problem = "messages skipped: Discord keeps answering an empty page; move again later"
            }
        }
        cursor = page.last?.id ?? cursor
        isOver = page.isEmpty || page.count < Self.page && cursor >= newest ?? cursor
        try await enqueue(page)
    }

    private mutating func enqueue(_ page: [(id: MessageID, json: JSON)]) async throws {
        if let stored {
            let places = page.map { Mentions.Place(channelID: channel, messageID: $0.id) }
            known = try await KnownHistory.read(at: places, of: stored.guild, in: stored.database)[channel]
        }
        waiting = page[...]
    }

    private func page() async throws -> [(id: MessageID, json: JSON)] {
        try await client.messages(in: channel, after: cursor)
    }

    /// What a notice of a pin names. A later move does not read that message again, so the notice carries the time of its pin.
    private func noticedPin(_ json: JSON) -> MessageID? {
        guard stored != nil, json["type"]?.intValue == MessageKind.pinned.rawValue else { return nil }
        return json["message_reference"]?["message_id"]?.snowflakeValue
    }

    private mutating func pinTime(of id: MessageID?) async throws -> JSON? {
        guard let id else { return .none }
        try await readPins()
        return pins?[id]
    }

    private mutating func readPins() async throws {
        guard pins == nil else { return }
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
