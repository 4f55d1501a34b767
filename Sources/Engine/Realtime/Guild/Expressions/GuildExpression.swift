import FluxCore

/// A custom emoji, a sticker or a sound: a named file of a guild. Discord calls them expressions, and the same permissions manage them.
protocol GuildExpression: Equatable, Audited {
    static var limit: Int { get }
    static var unknown: APIError { get }
    static var tooMany: APIError { get }
    static func all(in expressions: GuildExpressions) -> [Snowflake: Self]

    var id: Snowflake { get }
    var creatorID: UserID? { get }
    func change(to new: Self?) -> ExpressionChange
    /// Takes the fields that a body may set. A new expression has an empty name, and needs one.
    mutating func read(from reader: inout BodyReader, in state: GuildState)
    func write(to writer: inout JSONWriter, creator: User?)
}

extension GuildEmoji: GuildExpression {
    static var limit: Int { GuildLimits.emojis }
    static var unknown: APIError { .unknownEmoji }
    static var tooMany: APIError { .tooManyEmojis }
    static func all(in expressions: GuildExpressions) -> [Snowflake: Self] { expressions.emojis }

    func change(to new: Self?) -> ExpressionChange { .emoji(id, new) }

    mutating func read(from reader: inout BodyReader, in state: GuildState) {
        name = reader.emojiName(isRequired: name.isEmpty) ?? name
        reader.snowflakes("roles", count: 0...GuildLimits.roles).apply(to: &roles, default: [])
        state.refuseUnknown(roles, "roles", &reader)
        let ofOthers = state.expressions.emojis.values.reduce(0) { $0 + ($1.id == id ? 0 : $1.roles.count) }
        if ofOthers + roles.count > GuildLimits.emojiRoles {
            reader.refuse(
                "roles", code: "BASE_TYPE_MAX_LENGTH",
                message: "A guild's emoji together can have at most \(GuildLimits.emojiRoles) roles.")
        }
    }
}

extension Sticker: GuildExpression {
    static var unknown: APIError { .unknownSticker }
    static var tooMany: APIError { .tooManyStickers }
    static func all(in expressions: GuildExpressions) -> [Snowflake: Self] { expressions.stickers }

    func change(to new: Self?) -> ExpressionChange { .sticker(id, new) }

    mutating func read(from reader: inout BodyReader, in state: GuildState) { read(from: &reader) }
}

extension SoundboardSound: GuildExpression {
    static var unknown: APIError { .unknownSound }
    static var tooMany: APIError { .tooManySounds }
    static func all(in expressions: GuildExpressions) -> [Snowflake: Self] { expressions.sounds }

    func change(to new: Self?) -> ExpressionChange { .sound(id, new) }

    mutating func read(from reader: inout BodyReader, in state: GuildState) {
        let old = emoji
        read(from: &reader)
        state.expressions.check(emoji, was: old, at: [], &reader)
    }
}
