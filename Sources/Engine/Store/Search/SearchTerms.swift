import FluxCore

/// The things that `has:` asks for.
public enum SearchTrait: String, Sendable, CaseIterable {
    case link, embed, file, image, video, sound, poll, snapshot
}

/// The terms under which a message is found: its words, and a tag for each filter. A tag begins with a sign that no word has.
enum SearchTerms {
    /// Positions in a `tsvector` end at 16,383.
    static let positionLimit = 16_000

    enum Tag: String {
        case guild = "$"
        case channel = "#"
        case author = "="
        case mention = "@"

        func callAsFunction(_ id: Snowflake) -> String { rawValue + String(id.rawValue, radix: 36) }
    }

    static func tag(_ trait: SearchTrait) -> String { "+" + trait.rawValue }

    /// The text form of the message's `tsvector`; nil for a system message.
    static func vector(of message: Message) -> String? {
        guard message.kind.isSentByPeople else { return nil }
        var texts = [message.content] + message.attachments.flatMap { [$0.filename, $0.description ?? ""] }
        for json in [message.embeds, message.components, message.snapshots, message.poll ?? .null] {
            collectTexts(of: json, into: &texts)
        }
        var tags = [Tag.channel(message.channelID), Tag.author(message.authorID)]
        if let guild = message.guildID { tags.append(Tag.guild(guild)) }
        tags += message.mentions.map { Tag.mention($0) }
        tags += SearchTrait.allCases.filter { has($0, message) }.map(tag)
        var vector = tags.joined(separator: " ")
        var position = 0
        for text in texts {
            for word in SearchWords.split(text) where position < positionLimit {
                position += 1
                vector += " '\(word.text)':\(position)"
                if let pair = word.pair { vector += " '\(pair)':\(position)" }
            }
            // The gap keeps a phrase from matching across two texts.
            position += 1
        }
        return vector
    }

    private static let shownKeys: Set = ["title", "description", "name", "value", "text", "content", "filename"]

    private static func collectTexts(of json: JSON, into texts: inout [String]) {
        for element in json.arrayValue ?? [] { collectTexts(of: element, into: &texts) }
        for member in json.objectValue?.members ?? [] {
            if let text = member.value.stringValue, shownKeys.contains(member.key) { texts.append(text) }
            collectTexts(of: member.value, into: &texts)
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
        }
    }
}
