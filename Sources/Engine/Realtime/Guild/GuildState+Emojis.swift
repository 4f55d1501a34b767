import FluxCore

/// Showing, making, naming and deleting custom emoji. Their pictures are the edge's business.
extension GuildState {
    func listEmojis() -> GuildPlan {
        GuildPlan(
            reply: .ok { writer in
                writer.beginArray()
                for emoji in orderedEmojis { write(emoji, to: &writer) }
                writer.endArray()
            })
    }

    func showEmoji(_ id: EmojiID) throws(APIError) -> GuildPlan {
        guard let emoji = emojis[id] else { throw .unknownEmoji }
        return GuildPlan(reply: .ok { write(emoji, to: &$0) })
    }

    func createEmoji(
        _ id: EmojiID, isAnimated: Bool, _ request: GuildRequest, _ actor: ActingMember
    ) throws(APIError) -> GuildPlan {
        try actor.require(.manageGuildExpressions)
        let name = try name(in: request, otherwise: nil)
        if emojis.count >= GuildLimits.emojis { throw .tooManyEmojis }
        let emoji = GuildEmoji(id: id, guildID: guild.id, name: name, animated: isAnimated, creatorID: actor.userID)
        return GuildPlan(changes: [.emojiChanged(emoji)], reply: .created { write(emoji, to: &$0) })
    }

    func updateEmoji(_ id: EmojiID, _ request: GuildRequest, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        try actor.require(.manageGuildExpressions)
        guard let old = emojis[id] else { throw .unknownEmoji }
        var emoji = old
        emoji.name = try name(in: request, otherwise: old.name)
        return GuildPlan(changes: emoji == old ? [] : [.emojiChanged(emoji)], reply: .ok { write(emoji, to: &$0) })
    }

    func deleteEmoji(_ id: EmojiID, _ actor: ActingMember) throws(APIError) -> GuildPlan {
        try actor.require(.manageGuildExpressions)
        guard emojis[id] != nil else { throw .unknownEmoji }
        return GuildPlan(changes: [.emojiDeleted(id)], reply: .nothing)
    }

    private func name(in request: GuildRequest, otherwise former: String?) throws(APIError) -> String {
        var reader = request.reader
        let field = reader.string("name", length: 2...32)
        let name = former == nil ? reader.require("name", field) : field.value ?? former
        if let name, !Emoji.isName(name) {
            reader.refuse("name", code: "BASE_TYPE_INVALID", message: "Use letters, digits and underscores.")
        }
        try reader.finish()
        guard let name else { throw .internalFailure }
        return name
    }

    private func write(_ emoji: GuildEmoji, to writer: inout JSONWriter) {
        emoji.write(to: &writer, creator: emoji.creatorID.flatMap { members[$0]?.user })
    }
}
