import FluxCommands
import FluxCore

/// Looks up the ids in a person's input for the interaction's `resolved`. It finds only things that the person may see.
struct ReferenceResolver {
    private let place: InteractionContext
    private let botID: ApplicationID
    private let files: [JSON]
    private var roles: [RoleID: JSON]?
    private var resolved = JSONObject()

    /// - Parameter files: the attachment objects of the uploads.
    static func resolve(
        _ references: [InteractionInput.Reference], at place: InteractionContext, for botID: ApplicationID,
        files: [JSON]
    ) async throws -> JSON {
        var resolver = ReferenceResolver(place: place, botID: botID, files: files)
        for reference in references {
            if let name = files.first(where: { $0["id"] == JSON(reference.id) })?["filename"]?.stringValue,
                !FileTypes.allow(name, types: reference.fileTypes)
            {
                throw APIError.invalidInput(reference.path, "A file of this type cannot be given here.")
            }
            guard try await unlessHidden({ try await resolver.add(reference.id, as: reference.kind) }) == true else {
                throw APIError.invalidInput(reference.path, "It does not exist, or cannot be chosen here.")
            }
        }
        return .object(resolver.resolved)
    }

    /// Returns whether it was found.
    private mutating func add(_ id: Snowflake, as kind: InteractionInput.Reference.Kind) async throws -> Bool {
        let (place, services) = (place, place.services)
        let caller = Caller(userID: place.userID, isBot: false)
        switch kind {
        case .user:
            if let guild = place.guildID,
                let access = try await unlessHidden({
                    try await services.access(of: id, in: guild, channels: .one(place.channelID))
                })
            {
                let member = InteractionContext.granting(access.channels[place.channelID] ?? [], access.member)
                return put(member, id, in: "members") && put(member["user"], id, in: "users")
            }
            guard let user = try await services.directory.user(id) else { return false }
            return put(JSON.written { user.write(to: &$0) }, id, in: "users")
        case .role:
            if roles == nil, let guild = place.guildID {
                let reply = try await services.owners.perform(
                    GuildCommand(caller: caller, operation: .listRoles), on: guild)
                roles = try RoleListReply(reply).roles
            }
            return put(roles?[id], id, in: "roles")
        case .mentionable:
            if try await add(id, as: .role) { return true }
            return try await add(id, as: .user)
        case .channel(let types):
            guard let guild = place.guildID else { return false }
            let access = try await services.access(of: place.userID, in: guild, channels: .one(id))
            guard let held = access.channels[id], let channel = access.channel,
                types.isEmpty || types.contains(channel["type"] ?? .null)
            else { return false }
            return put(InteractionContext.granting(held, channel), id, in: "channels")
        case .message:
            var message = try MessageReply(await services.read(.message(id), in: place.channelID, as: caller)).json
            // The person hands the bot this message, but not the one that it quotes.
            if message["referenced_message"]?.objectValue != nil, let guild = place.guildID {
                let bot = try await services.access(of: botID, in: guild, channels: .one(place.channelID))
                if bot.channels[place.channelID]?.contains(.readMessageHistory) != true {
                    message = message.overlaid(with: ["referenced_message": .null])
                }
            }
            return put(message, id, in: "messages")
        case .attachment:
            return put(files.first { $0["id"] == JSON(id) }, id, in: "attachments")
        }
    }

    private mutating func put(_ object: JSON?, _ id: Snowflake, in table: String) -> Bool {
        guard let object else { return false }
        resolved[table] = (resolved[table] ?? [:]).overlaid(with: [id.description: object])
        return true
    }
}
