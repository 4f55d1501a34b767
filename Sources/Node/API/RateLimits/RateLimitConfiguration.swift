import FluxCommands

/// How often callers may call: protocol 3.6 by default, every number of it can be changed, and all of it switched off.
public struct RateLimitConfiguration: Sendable {
    /// Whether anything is limited at all.
    public var isOn: Bool
    /// The limit over all routes, per credential.
    public var global: RateWindow.Rule
    /// The limits of single buckets; one that is missing is not limited.
    public var rules: [RateLimitBucket: RateWindow.Rule]

    /// Makes a configuration.
    public init(
        isOn: Bool = true, global: RateWindow.Rule = defaultGlobal,
        rules: [RateLimitBucket: RateWindow.Rule] = defaultRules
    ) {
        self.isOn = isOn
        self.global = global
        self.rules = rules
    }

    /// 50 calls a second.
    public static let defaultGlobal = RateWindow.Rule(tokens: 50, seconds: 1)

    /// The table of protocol 3.6.
    public static let defaultRules: [RateLimitBucket: RateWindow.Rule] = [
        .messageCreate: .init(tokens: 50, seconds: 10),
        .messageChange: .init(tokens: 50, seconds: 10),
        .bulkDelete: .init(tokens: 5, seconds: 5),
        .reaction: .init(tokens: 30, seconds: 5),
        .typing: .init(tokens: 10, seconds: 5),
        .acknowledge: .init(tokens: 60, seconds: 10),
        .guildChange: .init(tokens: 50, seconds: 10),
        .guildCreate: .init(tokens: 10, seconds: 60),
        .friendRequest: .init(tokens: 20, seconds: 60),
        .applicationCreate: .init(tokens: 20, seconds: 60),
        .search: .init(tokens: 10, seconds: 10),
        .crosspost: .init(tokens: 10, seconds: 3_600),
        .gitHubDelivery: .init(tokens: 1_000, seconds: 10),
        .soundboard: .init(tokens: 5, seconds: 5),
        .register: .init(tokens: 10, seconds: 60),
        .login: .init(tokens: 20, seconds: 60),
        .refresh: .init(tokens: 60, seconds: 60),
        .publicPage: .init(tokens: 100, seconds: 10),
        .publicFile: .init(tokens: 300, seconds: 60),
    ]
}
