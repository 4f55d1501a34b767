import FluxCommands
import FluxCore

/// Listing, creating, changing and deleting custom emoji, stickers and sounds. Their files are the edge's business.
extension GuildState {
    /// Older first.
    func ordered<Expression: GuildExpression>(_ kind: Expression.Type) -> [Expression] {
        kind.all(in: self).values.sorted { $0.id < $1.id }
    }

    func plan(_ operation: StickerOperation, _ request: GuildRequest, _ actor: ActingMember) throws(APIError)
        -> GuildPlan
    {
        switch operation {
        case .list: listExpressions(Sticker.self)
        case .get(let id): try showExpression(Sticker.self, id)
        case .create(let id, let format):
            try createExpression(
                Sticker(id: id, guildID: guild.id, format: format, creatorID: actor.userID), request, actor)
        case .update(let id): try updateExpression(Sticker.self, id, request, actor)
        case .delete(let id): try deleteExpression(Sticker.self, id, actor)
        }
    }

    func listExpressions(_ kind: (some GuildExpression).Type) -> GuildPlan {
        GuildPlan(
            reply: .ok { writer in
                writer.beginArray()
                for expression in ordered(kind) { write(expression, to: &writer) }
                writer.endArray()
            })
    }

    func showExpression(_ kind: (some GuildExpression).Type, _ id: Snowflake) throws(APIError) -> GuildPlan {
        let expression = try find(kind, id)
        return GuildPlan(reply: .ok { write(expression, to: &$0) })
    }

    /// - Parameter unnamed: has all that does not come from the body.
    func createExpression<Expression: GuildExpression>(
        _ unnamed: Expression, _ request: GuildRequest, _ actor: ActingMember
    ) throws(APIError) -> GuildPlan {
        try requireRight(to: unnamed, actor)
        let new = try edit(unnamed, by: request)
        guard Expression.all(in: self).count < Expression.limit else { throw Expression.tooMany }
        return GuildPlan(changes: [new.changed], reply: .created { write(new, to: &$0) })
    }

    func updateExpression(
        _ kind: (some GuildExpression).Type, _ id: Snowflake, _ request: GuildRequest, _ actor: ActingMember
    ) throws(APIError) -> GuildPlan {
        try requireRight(to: kind.all(in: self)[id], actor)
        let old = try find(kind, id)
        let new = try edit(old, by: request)
        return GuildPlan(changes: new == old ? [] : [new.changed], reply: .ok { write(new, to: &$0) })
    }

    func deleteExpression(_ kind: (some GuildExpression).Type, _ id: Snowflake, _ actor: ActingMember) throws(APIError)
        -> GuildPlan
    {
        try requireRight(to: kind.all(in: self)[id], actor)
        return GuildPlan(changes: [try find(kind, id).deleted], reply: .nothing)
    }

    /// The event after any change of a list.
    func listEvent(_ event: EventKind, _ key: StaticString, of kind: (some GuildExpression).Type) -> GuildEvent {
        GuildEvent(event) { writer in
            writer.beginObject()
            writer.field("guild_id", guild.id)
            writer.key(key)
            writeAll(kind, to: &writer)
            writer.endObject()
        }
    }

    /// Writes the list, without the creators.
    func writeAll(_ kind: (some GuildExpression).Type, to writer: inout JSONWriter) {
        writer.beginArray()
        for expression in ordered(kind) { expression.write(to: &writer, creator: nil) }
        writer.endArray()
    }

    /// CREATE_GUILD_EXPRESSIONS covers a member's own expressions, and MANAGE_GUILD_EXPRESSIONS all.
    private func requireRight(to expression: (some GuildExpression)?, _ actor: ActingMember) throws(APIError) {
        let isOwn = expression.map { $0.creatorID == actor.userID } ?? true
        if !isOwn || !actor.permissions.contains(.createGuildExpressions) { try actor.require(.manageGuildExpressions) }
    }

    private func find<Expression: GuildExpression>(_ kind: Expression.Type, _ id: Snowflake) throws(APIError)
        -> Expression
    {
        guard let expression = kind.all(in: self)[id] else { throw kind.unknown }
        return expression
    }

    private func edit<Expression: GuildExpression>(_ old: Expression, by request: GuildRequest) throws(APIError)
        -> Expression
    {
        var (new, reader) = (old, request.reader)
        new.read(from: &reader, in: self)
        try reader.finish()
        return new
    }

    func write(_ expression: some GuildExpression, to writer: inout JSONWriter) {
        expression.write(to: &writer, creator: expression.creatorID.flatMap { members[$0]?.user })
    }
}
