/// An application's commands in one scope: all guilds, or one. A command keeps its id, and so its permissions, while its name stays.
public struct CommandSet: Sendable {
    /// A request to change the set. `fresh` is an unused id, for a new command or a new version.
    public enum Change: Sendable {
        case put(CommandDefinition, fresh: Snowflake)
        case replace([(definition: CommandDefinition, fresh: Snowflake)])
        case edit(Snowflake, body: JSON, fresh: Snowflake)
        case delete(Snowflake)
    }

    /// The most bytes of all definitions, translations included.
    static let byteLimit = 1 << 20

    private let applicationID: ApplicationID
    private let guildID: GuildID?
    private let commands: [ApplicationCommand]

    public init(_ commands: [ApplicationCommand], of applicationID: ApplicationID, in guildID: GuildID?) {
        self.commands = commands
        self.applicationID = applicationID
        self.guildID = guildID
    }

    /// Returns all commands after the change. The one that was put or edited comes last.
    public func applying(_ change: Change) throws(APIError) -> [ApplicationCommand] {
        var result = commands
        switch change {
        case .put(let definition, let fresh):
            result.removeAll { $0.definition.isNamed(like: definition) }
            result.append(command(definition, fresh))
        case .replace(let entries):
            result = entries.map { command($0.definition, $0.fresh) }
        case .edit(let id, let body, let fresh):
            let former = result.remove(at: try index(of: id))
            let definition = try former.definition.changed(by: body)
            if result.contains(where: { $0.definition.isNamed(like: definition) }) { throw .duplicateCommand(["name"]) }
            result.append(command(definition, fresh, replacing: former))
        case .delete(let id):
            result.remove(at: try index(of: id))
        }
        for kind in CommandKind.allCases where result.count(where: { $0.definition.kind == kind }) > kind.limit {
            throw .tooManyCommands
        }
        guard result.reduce(0, { $0 + $1.definition.json.encoded().count }) <= Self.byteLimit else {
            throw .form(
                [], code: "MAX_SIZE_EXCEEDED",
                message: "All commands together must be \(Self.byteLimit) bytes or fewer.")
        }
        return result
    }

    private func index(of id: Snowflake) throws(APIError) -> Int {
        guard let index = commands.firstIndex(where: { $0.id == id }) else { throw .unknownCommand }
        return index
    }

    private func command(
        _ definition: CommandDefinition, _ fresh: Snowflake, replacing edited: ApplicationCommand? = nil
    ) -> ApplicationCommand {
        let former = edited ?? commands.first { $0.definition.isNamed(like: definition) }
        if let former, former.definition == definition { return former }
        return ApplicationCommand(
            id: former?.id ?? fresh, applicationID: applicationID, guildID: guildID, version: fresh,
            definition: definition)
    }
}
