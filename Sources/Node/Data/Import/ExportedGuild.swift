import FluxCore
import FluxStore

/// The result of the first pass over a guild's files: its layout, its people, and where its messages are.
final class ExportedGuild {
    /// A stretch of a file. Files overlap and come in any order, so the second pass merges stretches by their ids.
    struct Stretch {
        let file: String
        let exportedAt: Timestamp
        let start: ExportScanner.Place
        var end = 0
        var ids: ClosedRange<MessageID>
        var count = 0

        var isFull: Bool { count >= 500 || end - start.offset >= 2 << 20 }
    }

    /// An address, and the JSON file that it is relative to.
    struct Picture: Hashable {
        let address: String
        let file: String

        init?(_ address: String?, in file: String) {
            guard let address, !address.isEmpty else { return nil }
            (self.address, self.file) = (address, file)
        }
    }

    var layout: GuildLayout
    /// The file that the layout's pictures are relative to.
    var layoutFile = ""
    /// The guild's own, as its layout file lists them.
    var stickers: [JSON] = []
    var events: [JSON] = []
    private(set) var people: [UserID: (author: ImportedAuthor, avatar: Picture?, hasRoles: Bool)] = [:]
    private(set) var emojis: [EmojiID: (emoji: Emoji, picture: Picture?, uses: Int)] = [:]
    /// The roles that may use an emoji, as the layout file lists them.
    private(set) var emojiRoles: [EmojiID: Set<RoleID>] = [:]
    private(set) var stretches: [ChannelID: [Stretch]] = [:]
    private(set) var webhookPictures: [ChannelID: Set<Picture>] = [:]
    /// The exporter writes a poll as an empty message, so its question is known only from its result.
    private(set) var pollQuestions: [MessageID: String] = [:]
    /// A sum, so that the names and the order of files do not matter.
    private(set) var fingerprint: UInt64 = 1
    /// With the repeats of overlapping files.
    private(set) var messageCount = 0

    init(_ layout: GuildLayout) { self.layout = layout }

    func add(
        _ message: ExportedMessage, from start: ExportScanner.Place, to end: Int, in channel: ChannelID,
        exportedAt: Timestamp
    ) {
        var stretch = Stretch(file: message.file, exportedAt: exportedAt, start: start, ids: message.id...message.id)
        if let last = stretches[channel]?.last, last.file == message.file, !last.isFull {
            stretch = last
            stretches[channel]?.removeLast()
        }
        stretch.ids = min(stretch.ids.lowerBound, message.id)...max(stretch.ids.upperBound, message.id)
        stretch.count += 1
        stretch.end = end
        stretches[channel, default: []].append(stretch)
        messageCount += 1
        count(message.id, in: channel)
        layout.note(message: message.id, in: channel)
        if message.own == .none, let poll = message.closedPoll { pollQuestions[poll.id] = poll.question }

        if message.isOfWebhook, let picture = Picture(message.author["avatarUrl"]?.stringValue, in: message.file) {
            webhookPictures[channel, default: []].insert(picture)
        }
        let reactions = message.json.elements("reactions")
        let others = message.json.elements("mentions") + reactions.flatMap { $0.elements("users") }
        for person in (message.isOfWebhook ? [] : [message.author]) + others { add(person: person, in: message.file) }
        // A layout file lists the guild's own emoji.
        guard message.own == .none else { return }
        for emoji in message.json.elements("inlineEmojis") + reactions.compactMap({ $0["emoji"] }) {
            add(emoji: emoji, in: message.file)
        }
    }

    private func count(_ id: Snowflake, in channel: ChannelID) {
        var hash = StableHash()
        hash.add(channel.rawValue)
        hash.add(id.rawValue)
        fingerprint &+= hash.value
    }

    func add(person json: JSON, in file: String) {
        // Reactions list people without their roles.
        let hasRoles = json["roles"] != .none
        guard let id = json["id"]?.snowflakeValue, people[id].map({ hasRoles && !$0.hasRoles }) ?? true else { return }
        let name = json.label("name", limit: 80) ?? "\(id)"
        let isBot = json["isBot"] == true
        let user = User(
            id: id, username: isBot ? name : Self.placeholderName(name, id: id),
            globalName: json.label("nickname", limit: 80) ?? name, isBot: isBot)
        let roles = Set(json.elements("roles").compactMap { layout.add(role: $0) }).sorted()
        people[id] = (
            ImportedAuthor(user: user, name: name, roles: roles), Picture(json["avatarUrl"]?.stringValue, in: file),
            hasRoles
        )
    }

    func add(emoji json: JSON, in file: String) {
        guard let id = json["id"]?.snowflakeValue, let emoji = Emoji(exported: json) else { return }
        let picture = Picture(json["imageUrl"]?.stringValue, in: file)
        emojis[id, default: (emoji, picture, 0)].uses += 1
        for role in json.elements("roles").compactMap(\.snowflakeValue) where layout.roles[role] != nil {
            emojiRoles[id, default: []].insert(role)
        }
        if let picture, !ExportFolder.isOnWeb(picture.address) { emojis[id]?.picture = picture }
    }

    /// Nobody can register a name with this sign. So a placeholder leaves its person's name free.
    static let placeholderSign: Character = "~"

    private static func placeholderName(_ name: String, id: UserID) -> String {
        "\(String(name.lowercased().unicodeScalars.prefix(18)))\(placeholderSign)\(String(id.rawValue, radix: 36))"
    }
}
