/// An auto-moderation rule in Discord's format, with two fields of our own for links.
public struct ModerationRule: Sendable, Equatable {
    /// The raw value is the rule's `trigger_type`.
    public enum Trigger: Int, Sendable {
        case keyword = 1
        case spam = 3
        case preset = 4
        case mentions = 5

        /// How many such rules a guild may have.
        public var limit: Int { self == .keyword ? 6 : 1 }
    }

    public enum Action: Sendable, Equatable {
        case block(explanation: String?)
        case alert(ChannelID)
        case timeOut(seconds: Int)

        /// The action object.
        public var json: JSON {
            switch self {
            case .block(nil): ["type": 1, "metadata": [:]]
            case .block(let explanation?): ["type": 1, "metadata": ["custom_message": .string(explanation)]]
            case .alert(let channelID): ["type": 2, "metadata": ["channel_id": JSON(channelID)]]
            case .timeOut(let seconds): ["type": 3, "metadata": ["duration_seconds": JSON(seconds)]]
            }
        }
    }

    public let id: Snowflake
    public let guildID: GuildID
    public let creatorID: UserID
    public let trigger: Trigger
    public var name = ""
    public var isEnabled = false
    public var actions: [Action] = []
    public var exemptRoles: [RoleID] = []
    public var exemptChannels: [ChannelID] = []
    var keywords: [String] = []
    var patterns: [String] = []
    /// Phrases inside which keywords and patterns do not count.
    var allowed: [String] = []
    var blocksLinks = false
    var allowedDomains: [String] = []
    var mentionLimit = 50
    var presets: [KeywordPreset] = []

    /// Reads a new rule. The reader gathers the complaints.
    public init(id: Snowflake, guildID: GuildID, creatorID: UserID, _ reader: inout BodyReader) {
        self.id = id
        self.guildID = guildID
        self.creatorID = creatorID
        trigger =
            reader.require("trigger_type", reader.choice("trigger_type", of: [1, 3, 4, 5])).flatMap(Trigger.init)
            ?? .keyword
        for key in ["name", "event_type", "actions"] { _ = reader.require(key, BodyField<Int>.absent) }
        update(&reader)
    }

    /// Reads `json` back; nil for anything else.
    public init?(json: JSON) {
        guard let id = json["id"]?.snowflakeValue, let guildID = json["guild_id"]?.snowflakeValue,
            let creatorID = json["creator_id"]?.snowflakeValue
        else { return nil }
        var reader = BodyReader(json)
        self.init(id: id, guildID: guildID, creatorID: creatorID, &reader)
    }

    /// Changes the fields that the body names, also inside `trigger_metadata`.
    public mutating func update(_ reader: inout BodyReader) {
        name = reader.name("name", 1...100).value ?? name
        _ = reader.choice("event_type", of: [1])
        reader.bool("enabled").apply(to: &isEnabled, default: false)
        reader.snowflakes("exempt_roles", count: 0...20).apply(to: &exemptRoles, default: [])
        reader.snowflakes("exempt_channels", count: 0...50).apply(to: &exemptChannels, default: [])
        actions = reader.parts("actions", count: 1...3, Self.action).value?.compactMap(\.self) ?? actions
        if Set(actions.map { $0.json["type"]?.intValue }).count < actions.count {
            reader.refuse("actions", code: "BASE_TYPE_INVALID", message: "Each type of action may be used once.")
        }
        for case (let index, .timeOut) in actions.enumerated() where trigger == .spam || trigger == .preset {
            reader.errors.add(
                ["actions", String(index), "type"], code: "AUTO_MODERATION_ACTION_TYPE_DISALLOWED",
                message: "Only rules for keywords and mentions can give a timeout.")
        }
        _ = reader.part("trigger_metadata") { readMetadata(&$0) }
    }

    private mutating func readMetadata(_ reader: inout BodyReader) {
        switch trigger {
        case .keyword: readKeywords(&reader)
        case .spam: break
        case .preset:
            reader.presets("presets").apply(to: &presets, default: [])
            reader.texts("allow_list", count: 1_000, length: 60, Self.wordFault).apply(to: &allowed, default: [])
        case .mentions: reader.integer("mention_total_limit", in: 0...50).apply(to: &mentionLimit, default: 50)
        }
    }

    private static func wordFault(_ text: String) -> String? {
        KeywordTree.Keyword(text).symbols.isEmpty ? "A keyword needs more than wildcards and spaces." : nil
    }

    private mutating func readKeywords(_ reader: inout BodyReader) {
        func patternFault(_ text: String) -> String? {
            do { _ = try TextPattern(text) } catch { return error.message }
            return nil
        }
        func domainFault(_ text: String) -> String? {
            let isDomain = text.unicodeScalars.allSatisfy(\.isOfHost) && text.first != "." && text.last != "."
            return isDomain ? nil : "Give a domain alone, such as example.org."
        }
        reader.texts("keyword_filter", count: 1_000, length: 60, Self.wordFault).apply(to: &keywords, default: [])
        reader.texts("allow_list", count: 100, length: 60, Self.wordFault).apply(to: &allowed, default: [])
        reader.texts("regex_patterns", count: 10, length: 260, patternFault).apply(to: &patterns, default: [])
        reader.texts("allowed_domains", count: 100, length: 253, domainFault).apply(to: &allowedDomains, default: [])
        reader.bool("block_links").apply(to: &blocksLinks, default: false)
    }

    private static func action(_ reader: inout BodyReader) -> Action? {
        guard let type = reader.require("type", reader.choice("type", of: [1, 2, 3])) else { return nil }
        let field = reader.part("metadata") { inner -> Action? in
            switch type {
            case 1: .block(explanation: inner.optionalName("custom_message", 0...150).value)
            case 2: inner.require("channel_id", inner.snowflake("channel_id")).map(Action.alert)
            default:
                inner.require("duration_seconds", inner.integer("duration_seconds", in: 1...2_419_200)).map(
                    Action.timeOut)
            }
        }
        return type == 1 ? field.value ?? .block(explanation: nil) : reader.require("metadata", field) ?? nil
    }

    /// The rule object.
    public var json: JSON {
        .written { writer in
            writer.beginObject()
            writer.field("id", id)
            writer.field("guild_id", guildID)
            writer.field("creator_id", creatorID)
            writer.field("name", name)
            writer.field("event_type", 1)
            writer.field("trigger_type", trigger.rawValue)
            writer.key("trigger_metadata")
            writer.beginObject()
            switch trigger {
            case .keyword:
                writer.field("keyword_filter", keywords)
                writer.field("regex_patterns", patterns)
                writer.field("allow_list", allowed)
                writer.field("block_links", blocksLinks)
                writer.field("allowed_domains", allowedDomains)
            case .spam: break
            case .preset:
                writer.field("presets", JSON.array(presets.map { JSON($0.rawValue) }))
                writer.field("allow_list", allowed)
            case .mentions:
                writer.field("mention_total_limit", mentionLimit)
                writer.field("mention_raid_protection_enabled", false)
            }
            writer.endObject()
            writer.field("actions", JSON.array(actions.map(\.json)))
            writer.field("enabled", isEnabled)
            writer.field("exempt_roles", exemptRoles)
            writer.field("exempt_channels", exemptChannels)
            writer.endObject()
        }
    }
}

extension BodyReader {
    /// A list of presets in `trigger_metadata`, each kept once.
    fileprivate mutating func presets(_ key: String) -> BodyField<[KeywordPreset]> {
        let field = list(key, count: 0...KeywordPreset.allCases.count)
        return field.map { elements in
            var presets: [KeywordPreset] = []
            for (index, element) in elements.enumerated() {
                let place = String(index)
                var inner = BodyReader([place: element], path: ["trigger_metadata", key])
                let number = inner.require(place, inner.choice(place, of: KeywordPreset.allCases.map(\.rawValue)))
                if let preset = number.flatMap(KeywordPreset.init), !presets.contains(preset) { presets.append(preset) }
                merge(inner)
            }
            return presets
        }
    }

    /// A list of texts in `trigger_metadata`. `fault` gives the complaint about one of them, if there is any.
    fileprivate mutating func texts(_ key: String, count: Int, length: Int, _ fault: (String) -> String?) -> BodyField<
        [String]
    > {
        let field = list(key, count: 0...count)
        return field.map { elements in
            elements.enumerated().compactMap { index, element in
                let place = String(index)
                var inner = BodyReader([place: element], path: ["trigger_metadata", key])
                let text = inner.require(place, inner.string(place, length: 1...length))
                if let message = text.flatMap(fault) {
                    inner.refuse(place, code: "BASE_TYPE_INVALID", message: message)
                }
                merge(inner)
                return text
            }
        }
    }
}
