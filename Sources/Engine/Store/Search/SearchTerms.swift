import FluxCore

/// The terms under which a message or a title is found: its words, their stems, and a tag for each filter.
///
/// Tags and stems begin with a sign that no word begins with.
struct SearchTerms {
    /// Positions in a `tsvector` end at 16,383.
    private static let positionLimit = 16_000
    /// Later words of a message match only as they are written.
    private static let stemmedLimit = 1_000

    enum Tag: String {
        case guild = "$"
        case channel = "#"
        case author = "="
        case mention = "@"

        func callAsFunction(_ id: Snowflake) -> String { rawValue + String(id.rawValue, radix: 36) }
    }

    private var tags: [String] = []
    /// A word's parts follow it, at its position.
    private var words: [SearchWords.Word] = []
    private var positions: [Int] = []

    /// Nil for a system message.
    init?(_ message: Message) {
        guard message.kind.isSentByPeople else { return nil }
        var texts =
            [message.content] + message.attachments.flatMap { [$0.filename, $0.description ?? "", $0.title ?? ""] }
        for json in [message.embeds, message.components, message.snapshots, message.poll ?? .null] {
            Self.collectTexts(of: json, into: &texts)
        }
        self.init(texts: texts)
        tags = [Tag.channel(message.channelID), Tag.author(message.authorID)]
        if let guild = message.guildID { tags.append(Tag.guild(guild)) }
        tags += message.mentions.map { Tag.mention($0) }
        tags += SearchFilter.all(of: message).map(\.term)
    }

    mutating func add(_ filter: SearchFilter) { tags.append(filter.term) }

    init(texts: [String]) {
        var position = 0
        for text in texts {
            // The gap keeps a phrase from matching across two texts.
            position += 1
            for word in SearchWords.split(text) where position < Self.positionLimit {
                position += 1
                words.append(word)
                if !word.parts.isEmpty { words += word.parts }
                positions += repeatElement(position, count: 1 + word.parts.count)
            }
        }
    }

    var count: Int { tags.count + words.count }

    /// The words whose stems `vector` needs.
    var stemmed: [SearchWords.Word] { Array(words.prefix(Self.stemmedLimit)) }

    /// The text form of the `tsvector`.
    func vector(with stems: SearchStems) -> String {
        var vector = Array(tags.joined(separator: " ").utf8)
        let stemTerms = stems.terms(ofText: stemmed)
        for (index, word) in words.enumerated() {
            let position = String(positions[index])
            Self.append(word.text, at: position, to: &vector)
            if let pair = word.pair { Self.append(pair, at: position, to: &vector) }
            guard index < stemTerms.count else { continue }
            for term in stemTerms[index] { Self.append(term, at: position, to: &vector) }
        }
        return String(decoding: vector, as: UTF8.self)
    }

    private static func append(_ term: String, at position: String, to vector: inout [UInt8]) {
        vector.append(UInt8(ascii: " "))
        vector.append(UInt8(ascii: "'"))
        vector += term.utf8
        vector.append(UInt8(ascii: "'"))
        vector.append(UInt8(ascii: ":"))
        vector += position.utf8
    }

    private static let shownKeys: Set = ["title", "description", "name", "value", "text", "content", "filename"]

    private static func collectTexts(of json: JSON, into texts: inout [String]) {
        for element in json.arrayValue ?? [] { collectTexts(of: element, into: &texts) }
        for member in json.objectValue?.members ?? [] {
            if let text = member.value.stringValue, shownKeys.contains(member.key) { texts.append(text) }
            collectTexts(of: member.value, into: &texts)
        }
    }
}
