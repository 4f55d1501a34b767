/// What an application may ask for through OAuth2 (docs/api/oauth2.md). The names are stored.
public enum OAuthScope: String, Sendable, CaseIterable {
    case identify
    case email
    case connections
    case guilds
    case joinGuilds = "guilds.join"
    case readMembers = "guilds.members.read"
    case bot
    case commands = "applications.commands"
    case updateCommands = "applications.commands.update"
    case webhook = "webhook.incoming"
}

extension Set<OAuthScope> {
    /// The scopes of these names, without those that this build does not know.
    public init(names: [String]) { self.init(names.compactMap(OAuthScope.init)) }

    /// The names, in the order of the cases.
    public var names: [String] { OAuthScope.allCases.filter(contains).map(\.rawValue) }
}
