import FluxCore

/// The terms under which a message or a title is found: its words, and tags for its place, time, language and filters.
///
/// Tags and stems begin with a sign that no word begins with.
struct SearchTerms {
    /// Positions in a `tsvector` end at 16,383.
    private static let positionLimit = 16_000
    /// The first words of a text decide its language, and only they may have stems in its entry.
    private static let stemmedLimit = 1_000

    /// What a term is to its text. It is stored as the weight of its position.
    enum Role: String {
        /// A word as it was written, but for case and accents.
        case whole = "D"
        /// A word's plain form, where that differs.
        case plain = "B"
        /// A piece of an identifier or of an encoded link, or another spelling.
        case piece = "C"

        var weight: UInt16 {
            switch self {
            case .whole: 0
            case .piece: 1
            case .plain: 2
            }
        }
    }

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
    private var pieces: [(word: SearchWords.Word, position: Int)] = []

    /// Nil for a system message. A copy has no words, because a hit would show them to those who may not read its source.
    init?(_ whole: Message) {
        guard whole.kind.isSentByPeople else { return nil }
        let message = whole.isCopy ? whole.stub : whole
        var texts =
            [message.content] + message.attachments.flatMap { [$0.filename, $0.description ?? "", $0.title ?? ""] }
        for json in [message.embeds, message.components, message.snapshots, message.poll ?? .null] {
            Self.collectTexts(of: json, into: &texts)
        }
        self.init(texts: texts)
        tags = [Tag.channel(message.channelID), Tag.author(message.authorID)] + SearchPeriods.tags(of: message.id)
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
                for piece in word.pieces { pieces.append((piece, position)) }
            }
            for word in SearchWords.encodedWords(in: text) where position < Self.positionLimit {
                position += 1
                pieces += ([word] + word.parts + word.pieces).map { ($0, position) }
            }
        }
        pieces = Array(pieces.prefix(Self.positionLimit / 4))
    }

    var count: Int { tags.count + words.count + pieces.count }

    /// Visits its words and their parts in order, each in its plain form.
    func forEachWord(_ body: (_ plain: String, _ position: Int) -> Void) {
        for index in words.indices { body(words[index].plain, positions[index]) }
    }

    /// Visits its words that have forms. The vocabulary lists them, and `vector` needs the stems of both strings.
    func forEachStemmed(_ body: (_ spelling: String, _ plain: String) -> Void) {
        for index in words.indices { if let spelling = words[index].spelling { body(spelling, words[index].plain) } }
        for (word, _) in pieces { if let spelling = word.spelling { body(spelling, word.plain) } }
    }

    /// The binary form of the `tsvector`. It has only the stems that depend on accents.
    func vector(with stems: SearchStems) -> [UInt8] {
        let languages = stems.tags(ofText: words.prefix(Self.stemmedLimit))
        var vector = TextVector(tags: tags + languages)
        func append(_ term: String, at position: Int, as role: Role = .whole) {
            vector.append(term, at: position, weight: role.weight)
        }
        func counted(_ spelling: String) -> [SearchStems.Stem] {
            stems.stems(of: spelling).filter { $0.tags.isEmpty || $0.tags.contains(where: languages.contains) }
        }
        for (index, position) in positions.enumerated() {
            let (text, plain) = (words[index].text, words[index].plain)
            append(text, at: position)
            if plain != text { append(plain, at: position, as: .plain) }
            if let pair = words[index].pair { append(pair, at: position) }
            guard index < Self.stemmedLimit, let spelling = words[index].spelling, spelling != plain else { continue }
            let derived = counted(plain)
            for stem in counted(spelling)
            where !derived.contains(where: { $0.language == stem.language && $0.plain == stem.plain }) {
                append(stem.term, at: position)
            }
        }
        for (word, position) in pieces {
            append(word.plain, at: position, as: .piece)
            if let pair = word.pair { append(pair, at: position, as: .piece) }
        }
        return vector.bytes
    }

    static let shownKeys: Set = ["title", "description", "name", "value", "text", "content", "filename"]

    private static func collectTexts(of json: JSON, into texts: inout [String]) {
        for element in json.arrayValue ?? [] { collectTexts(of: element, into: &texts) }
        for member in json.objectValue?.members ?? [] {
            if let text = member.value.stringValue, shownKeys.contains(member.key) { texts.append(text) }
            collectTexts(of: member.value, into: &texts)
        }
    }
}
