/// The part of a command that its bot decides, checked and with its defaults.
public struct CommandDefinition: Sendable, Equatable {
    public let json: JSON

    /// Takes a definition that was checked before it was stored.
    public init(stored json: JSON) { self.json = json }

    /// Reads a body; 400/50035 lists everything that is wrong with it.
    public init(body: JSON, path: [String] = []) throws(APIError) {
        var reader = BodyReader(body, path: path)
        var form = CommandForm()
        json = form.command(&reader)
        try reader.finish()
    }

    /// Reads the body of a bulk overwrite.
    public static func list(_ body: JSON) throws(APIError) -> [CommandDefinition] {
        guard let bodies = body.arrayValue else {
            throw .form([], code: "LIST_TYPE_CONVERT", message: "Only iterables may be used in a ListType")
        }
        guard bodies.count <= CommandKind.allCases.map(\.limit).reduce(0, +) else { throw .tooManyCommands }
        var definitions: [CommandDefinition] = []
        for (index, body) in bodies.enumerated() {
            let definition = try CommandDefinition(body: body, path: [String(index)])
            if definitions.contains(where: definition.isNamed) { throw .duplicateCommand([String(index), "name"]) }
            definitions.append(definition)
        }
        return definitions
    }

    public var kind: CommandKind { json["type"]?.intValue.flatMap(CommandKind.init) ?? .slash }
    public var name: String { json["name"]?.stringValue ?? "" }

    /// Whether both have the same kind and name, which identify a command within its scope.
    public func isNamed(like other: CommandDefinition) -> Bool { kind == other.kind && name == other.name }

    /// The definition with the members of a partial body. Its kind never changes.
    func changed(by body: JSON) throws(APIError) -> CommandDefinition {
        try BodyReader(body).finish()
        let keys = (json.objectValue?.members ?? []).map(\.key).filter { $0 != "type" }
        return try CommandDefinition(body: json.overlaid(with: body.keeping(keys)))
    }
}

extension APIError {
    static let tooManyCommands = APIError(
        status: 400, code: 30032,
        message: "Maximum number of application commands reached (100 slash, 15 user and 15 message commands)")

    static func duplicateCommand(_ path: [String]) -> APIError {
        .form(path, code: "APPLICATION_COMMANDS_DUPLICATE_NAME", message: "Application command names must be unique")
    }
}
