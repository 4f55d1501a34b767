import FluxCore

/// Recognises the events that the plugins of one guild have caused, so that none of them triggers a plugin.
///
/// Many events name who acted. The others are matched against the plugins' write requests that are in progress.
struct PluginEffects {
    /// Events that a request may cause.
    struct Effect: Equatable {
        let kinds: [EventKind]
        /// An event must name all of these.
        let ids: [Snowflake]

        init(_ kinds: [EventKind], about ids: Snowflake?...) {
            self.kinds = kinds
            self.ids = ids.compactMap(\.self)
        }
    }

    var bots: Set<UserID> = []
    /// By bot, because each makes one request at a time.
    var expected: [UserID: [Effect]] = [:]

    func includes(_ kind: EventKind, _ event: JSON) -> Bool {
        // A thread is also announced to a bot that has joined it.
        if kind == .threadCreate, event["newly_created"]?.boolValue != true { return true }
        if let actor = Self.actor(of: kind, event)?.snowflakeValue, bots.contains(actor) { return true }
        let candidates = expected.values.joined().filter { $0.kinds.contains(kind) }
        guard !candidates.isEmpty else { return false }
        let fields = ["id", "channel_id", "parent_id", "message_id", "user_id"].map { event[$0] }
        let named = (fields + [event["user"]?["id"]]).compactMap { $0?.snowflakeValue }
        return candidates.contains { $0.ids.allSatisfy(named.contains) }
    }

    private static func actor(of kind: EventKind, _ event: JSON) -> JSON? {
        switch kind {
        case .messageCreate, .messageUpdate: event["author"]?["id"]
        case .threadCreate: event["owner_id"]
        default: event["user_id"] ?? event["user"]?["id"]
        }
    }
}
