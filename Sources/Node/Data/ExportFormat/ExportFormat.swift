import FluxCore

/// The words of DiscordChatExporter's JSON. It writes a number for each kind that it has no word for.
enum ExportFormat {
    /// The file with the settings, roles and members of a Flux guild. Tools that read `*.json` pass it over.
    static let layoutFile = "guild.flux"
    static let layoutVersion = 1
    /// The settings, storage and timers of its plugins, one JSON object a line.
    static let pluginsFile = "plugins.flux"
    /// The flags that move with a message. A follower's copy becomes a webhook's plain message, with files of its own.
    static let messageFlags = MessageLimits.senderFlags | MessageLimits.crosspostedFlag | MessageLimits.movedFlag

    static let messageKinds = [
        "Default": 0, "RecipientAdd": 1, "RecipientRemove": 2, "Call": 3, "ChannelNameChange": 4,
        "ChannelIconChange": 5,
        "ChannelPinnedMessage": 6, "GuildMemberJoin": 7, "ThreadCreated": 18, "Reply": 19,
    ]

    /// DiscordChatExporter may also write this word. `flux export` writes the number.
    static let importedMessageKinds = messageKinds.merging(["PollResult": 46]) { known, _ in known }

    /// Discord's notices of boosts, discovery, stages, subscriptions, incidents and purchases. Their content is a bare count or title.
    static let foreignNotices: Set = [8, 9, 10, 11, 14, 15, 16, 17, 22, 25, 26, 27, 28, 29, 31, 32, 36, 37, 38, 39, 44]

    /// Discord gives this id to every deleted account.
    static let deletedUser = UserID(456_226_577_798_135_808)

    static let channelKinds = [
        "GuildTextChat": 0, "DirectTextChat": 1, "GuildVoiceChat": 2, "DirectGroupTextChat": 3, "GuildCategory": 4,
        "GuildNews": 5, "GuildNewsThread": 10, "GuildPublicThread": 11, "GuildPrivateThread": 12, "GuildStageVoice": 13,
        "GuildForum": 15,
    ]

    static let stickerFormats = ["Png": 1, "Apng": 2, "Gif": 4]

    static func number(of word: JSON?, in kinds: [String: Int]) -> Int? {
        word?.stringValue.flatMap { kinds[$0] ?? Int($0) } ?? word?.intValue
    }

    static func word(for number: Int, in kinds: [String: Int]) -> JSON {
        .string(kinds.first { $0.value == number }?.key ?? String(number))
    }

    /// Reads `#RRGGBB`.
    static func color(_ json: JSON?) -> Int? {
        json?.stringValue.flatMap { UInt32($0.dropFirst(), radix: 16) }.map { Int($0 & 0xFF_FFFF) }
    }

    static func hex(_ color: Int?) -> JSON {
        color.map { .string("#" + String($0 | 1 << 24, radix: 16, uppercase: true).dropFirst()) } ?? .null
    }

    /// An embed as the API takes it.
    static func importedEmbed(_ embed: JSON) -> JSON {
        var result = embed.renaming(["iconUrl": "icon_url", "isInline": "inline"])
            .keeping("title", "url", "timestamp", "description", "author", "thumbnail", "image", "footer", "fields")
        result["color"] = color(embed["color"]).map { JSON($0) }
        return .object(result)
    }

    static func exportedEmbed(_ embed: JSON) -> JSON {
        var result = embed.renaming(["icon_url": "iconUrl", "inline": "isInline"])
            .keeping("title", "url", "timestamp", "description", "author", "thumbnail", "image", "footer", "fields")
        let defaults: KeyValuePairs<String, JSON> = [
            "title": "", "url": .null, "timestamp": .null, "description": "", "fields": [], "inlineEmojis": [],
        ]
        for (key, value) in defaults where result[key] == .none { result[key] = value }
        result["images"] = .array([embed["image"]].compactMap(\.self))
        result["color"] = embed["color"].map { hex($0.intValue) }
        if previewKind(of: embed) != nil { result["flux"] = .object(embed.keeping("type", "provider", "video")) }
        return .object(result)
    }

    /// Makes a checked embed the link preview that it was. As a sender's embed, another site's text would be read as Markdown.
    static func restoringPreview(_ checked: JSON, from exported: JSON) -> JSON {
        guard let own = exported["flux"], let kind = previewKind(of: own), var result = checked.objectValue else {
            return checked
        }
        result["type"] = .string(kind.rawValue)
        if let name = own["provider"]?.label("name", limit: 256), !name.utf8.contains(0) {
            result["provider"] = JSON.present(["name": .string(name)])
        }
        func sized(_ media: JSON, like source: JSON?) -> JSON {
            let sides = ["width", "height"].filter { (1...0xFFFF).contains(source?[$0]?.intValue ?? 0) }
            return media.overlaid(with: source?.keeping(sides) ?? .null)
        }
        result["thumbnail"] = checked["thumbnail"].map { sized($0, like: exported["thumbnail"]) }
        // Only a link to a video's file has no picture. With one, the address is a player's page.
        if kind == .video, checked["thumbnail"] == .none, let url = checked["url"], own["video"]?["url"] == url {
            result["video"] = sized(["url": url], like: own["video"])
        }
        return .object(result)
    }

    private static func previewKind(of json: JSON) -> PreviewKind? {
        json["type"]?.stringValue.flatMap(PreviewKind.init)
    }
}

extension JSON {
    func moment(_ key: String) -> Timestamp? { self[key]?.stringValue.flatMap { Timestamp(iso8601: $0) } }

    /// The visible text under a key, cut to a number of Unicode scalar values.
    func label(_ key: String, limit: Int = 100) -> String? {
        guard let text = self[key]?.stringValue, !text.isInvisible else { return nil }
        return String(text.withoutSpaceAround.unicodeScalars.prefix(limit))
    }

    /// An object without the members that have no value.
    static func present(_ members: KeyValuePairs<String, JSON?>) -> JSON {
        .object(JSONObject(members.compactMap { key, value in value.map { JSONObject.Member(key: key, value: $0) } }))
    }

    func keeping(_ keys: String...) -> JSONObject {
        JSONObject((objectValue?.members ?? []).filter { keys.contains($0.key) })
    }

    fileprivate func renaming(_ names: [String: String]) -> JSON {
        switch self {
        case .array(let elements): .array(elements.map { $0.renaming(names) })
        case .object(let object):
            .object(
                JSONObject(object.members.map { .init(key: names[$0.key] ?? $0.key, value: $0.value.renaming(names)) }))
        default: self
        }
    }

    /// Changes every address inside. A picture whose address becomes nil is left out.
    func changingAddresses(_ change: (String) async throws -> String?) async rethrows -> JSON {
        if var elements = arrayValue {
            for index in elements.indices { elements[index] = try await elements[index].changingAddresses(change) }
            return .array(elements)
        }
        guard var object = objectValue else { return self }
        for member in object.members {
            if let address = member.value.stringValue, ["url", "icon_url", "proxy_url"].contains(member.key) {
                object[member.key] = try await change(address).map(JSON.string)
            } else {
                let value = try await member.value.changingAddresses(change)
                let isLost = ["image", "thumbnail"].contains(member.key) && value["url"] == .none
                object[member.key] = isLost ? .none : value
            }
        }
        return .object(object)
    }
}
