import FluxCore

/// The things that `has:` asks for.
public enum SearchTrait: String, Sendable, CaseIterable {
    case link, embed, file, image, video, sound, poll, snapshot, sticker
}

/// A property of a message that a search may ask for. The index has a tag for each one that a message has.
public enum SearchFilter: Sendable, Equatable {
    case has(SearchTrait)
    case byBot, byWebhook
    /// By neither of those. It has no tag, because most messages would have it.
    case byPerson
    case mentionsEveryone
    case mentionsRole(RoleID)
    case repliesToUser(UserID)
    case repliesToMessage(MessageID)
    case embedType(String)
    case embedProvider(String)
    /// The host of a link, or a domain above it.
    case host(String)
    case filename(String)
    case fileExtension(String)
    /// For leaving out a thread, which `ReadableChannels` cannot do.
    case inChannel(ChannelID)

    /// Links of one message whose hosts are indexed.
    private static let linkLimit = 50

    /// Its tag in a `tsvector`, and its `tsquery`. Texts are hashed, so that they need no quoting and have one length.
    var term: String {
        func tag(_ name: String, _ number: UInt64) -> String { "+\(name)=\(String(number, radix: 36))" }
        func tag(_ name: String, _ text: String) -> String {
            var hash = StableHash()
            hash.add(text.utf8)
            return tag(name, hash.value)
        }
        return switch self {
        case .has(let trait): "+" + trait.rawValue
        case .byBot: "+bot"
        case .byWebhook: "+webhook"
        case .byPerson: "(!+bot&!+webhook)"
        case .mentionsEveryone: "+everyone"
        case .mentionsRole(let id): tag("role", id.rawValue)
        case .repliesToUser(let id): tag("to", id.rawValue)
        case .repliesToMessage(let id): tag("reply", id.rawValue)
        case .embedType(let type): tag("type", type)
        case .embedProvider(let name): tag("provider", name)
        case .host(let host): tag("host", host.lowercased())
        case .filename(let name): tag("name", name.lowercased())
        case .fileExtension(let ending): tag("ending", ending.lowercased())
        case .inChannel(let id): SearchTerms.Tag.channel(id)
        }
    }

    /// Those that the message itself shows. `byBot` and `repliesToUser` need other rows.
    static func all(of message: Message) -> [SearchFilter] {
        var filters = SearchTrait.allCases.filter { has($0, message) }.map(SearchFilter.has)
        if message.face != nil { filters.append(.byWebhook) }
        if message.mentionEveryone { filters.append(.mentionsEveryone) }
        filters += message.mentionRoles.map(SearchFilter.mentionsRole)
        if message.kind == .reply, let id = message.reference?.messageID { filters.append(.repliesToMessage(id)) }
        for embed in message.embeds.arrayValue ?? [] {
            if let type = embed["type"]?.stringValue { filters.append(.embedType(type == "gifv" ? "gif" : type)) }
            if let name = embed["provider"]?["name"]?.stringValue { filters.append(.embedProvider(name)) }
        }
        for file in message.attachments {
            filters.append(.filename(file.filename))
            let parts = file.filename.split(separator: ".", omittingEmptySubsequences: false)
            if parts.count > 1, let ending = parts.last { filters.append(.fileExtension(String(ending))) }
        }
        return filters + hosts(in: message.content).map(SearchFilter.host)
    }

    /// The hosts of all links, also of those that get no preview, each with the domains above it.
    private static func hosts(in content: String) -> [String] {
        guard content.utf8.contains(UInt8(ascii: "/")) else { return [] }
        let pieces = Array(content.utf8).split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
        let starts = pieces.indices.dropFirst(2).filter {
            pieces[$0 - 1].isEmpty && pieces[$0 - 2].last == UInt8(ascii: ":")
        }
        return starts.prefix(linkLimit).flatMap { index in
            let host = pieces[index].prefix(253).prefix { $0 > 0x20 && !#":?#<>()[]|*,;!'"`"#.utf8.contains($0) }
            let labels = host.split(separator: UInt8(ascii: "."))
            return labels.indices.map {
                String(decoding: Array(labels[$0...].joined(separator: ".".utf8)), as: UTF8.self)
            }
            .suffix(8)
        }
    }

    private static func has(_ trait: SearchTrait, _ message: Message) -> Bool {
        func hasFile(_ type: String) -> Bool {
            message.attachments.contains { $0.contentType?.hasPrefix(type) == true }
        }
        let embeds = message.embeds.arrayValue ?? []
        return switch trait {
        case .link:
            message.content.utf8.contains(UInt8(ascii: "/"))
                && ["http://", "https://"].contains { message.content.lowercased().contains($0) }
        case .embed: !embeds.isEmpty
        case .file: !message.attachments.isEmpty
        case .image: hasFile("image/") || embeds.contains { $0["image"] != nil || $0["type"] == "image" }
        case .video: hasFile("video/") || embeds.contains { $0["type"] == "video" }
        case .sound: hasFile("audio/")
        case .poll: message.poll != nil
        case .snapshot: message.snapshots.arrayValue?.isEmpty == false
        case .sticker: !message.stickers.isEmpty
        }
    }
}
