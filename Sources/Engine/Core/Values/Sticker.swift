/// A sticker of a guild (protocol 6.5). Its picture is served under its id.
public struct Sticker: Sendable, Equatable {
    /// Discord's `format_type`. Lottie (3) is not supported.
    public enum Format: Int, Sendable {
        case png = 1
        case apng = 2
        case gif = 4
    }

    /// What a message keeps of a sticker. It outlives the sticker, as an emoji's name does in a text.
    public struct Item: Sendable, Equatable {
        public var id: Snowflake
        public var name: String
        public var format: Format

        public init(id: Snowflake, name: String, format: Format) {
            self.id = id
            self.name = name
            self.format = format
        }

        /// Reads the sticker item object; nil if it is none.
        public init?(json: JSON) {
            guard let id = json["id"]?.snowflakeValue, let name = json["name"]?.stringValue,
                let format = json["format_type"]?.intValue.flatMap(Format.init)
            else { return nil }
            self.init(id: id, name: name, format: format)
        }

        /// The sticker item object.
        public var json: JSON { ["id": JSON(id), "name": .string(name), "format_type": JSON(format.rawValue)] }
    }

    /// The most stickers of one guild.
    public static let limit = 100

    public var id: Snowflake
    public var guildID: GuildID
    public var format: Format
    public var name = ""
    public var description: String?
    /// Words that a picker finds it by. Discord's client puts the name of one emoji here.
    public var tags = ""
    public var creatorID: UserID?

    /// A sticker that has no name yet.
    public init(id: Snowflake, guildID: GuildID, format: Format, creatorID: UserID?) {
        self.id = id
        self.guildID = guildID
        self.format = format
        self.creatorID = creatorID
    }

    public var item: Item { Item(id: id, name: name, format: format) }

    /// Takes `name`, `description` and `tags` from a body. A new sticker needs name and tags.
    public mutating func read(from reader: inout BodyReader) {
        let isNew = name.isEmpty
        let (newName, newTags) = (reader.name("name", 2...30), reader.string("tags", length: 1...200))
        name = (isNew ? reader.require("name", newName) : newName.value) ?? name
        tags = (isNew ? reader.require("tags", newTags) : newTags.value) ?? tags
        reader.string("description", length: 0...100).apply(to: &description)
    }

    /// Writes the sticker object, with its creator where they are known.
    public func write(to writer: inout JSONWriter, creator: User? = nil) {
        writer.beginObject()
        writer.field("id", id)
        writer.field("name", name)
        writer.field("description", description)
        writer.field("tags", tags)
        // Of a guild, not of a pack.
        writer.field("type", 2)
        writer.field("format_type", format.rawValue)
        writer.field("available", true)
        writer.field("guild_id", guildID)
        writer.field("user", ifKnown: creator)
        writer.endObject()
    }
}

extension APIError {
    public static let unknownSticker = APIError(status: 404, code: 10060, message: "Unknown Sticker")
    public static let tooManyStickers = APIError(
        status: 400, code: 30039, message: "Maximum number of stickers reached (\(Sticker.limit))")
    /// The sticker does not exist, or the sender is no member of its guild.
    public static let invalidSticker = APIError(status: 400, code: 50081, message: "Invalid sticker sent")
    /// Another guild's sticker needs USE_EXTERNAL_STICKERS.
    public static let stickerNotAllowed = APIError(
        status: 403, code: 50600, message: "You do not have permission to send this sticker")
}
