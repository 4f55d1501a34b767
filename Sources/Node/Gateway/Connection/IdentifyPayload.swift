import FluxCommands
import FluxCore
import FluxRealtime

/// The body of op 2 as the client sent it, checked for form (protocol 7.4).
struct IdentifyPayload {
    /// Without a `Bot ` or `Bearer ` in front; nil: the cookie of the upgrade request counts (protocol 10.1).
    var token: String?
    /// Nil when absent: then a bot is refused from version 8 on. A person needs none.
    var intents: Intents?
    var largeThreshold: Int
    var shard: (index: Int, count: Int)?
    var presence: JSON?
    var hasLazyMembers: Bool
    var takesRollbacks: Bool
    var wantsMergedMembers: Bool
    var watch: [ChannelID]?
    var claim: PendingClaim?
    /// The intents of a bot that names none, in a version that allows that.
    private var defaultIntents: Intents?

    private static let thresholds = 50...250
    /// The bit DEDUPE_USER_OBJECTS of `capabilities`.
    private static let mergedMembersCapability = 1 << 4

    /// - Throws: the code to close with.
    init(_ body: JSON, version: APIVersion = .v10) throws(SessionRefusal) {
        guard let fields = body.objectValue else { throw .close(.undecodable) }
        if !version.needsIntents {
            let unwanted: Intents =
                fields["guild_subscriptions"] == false ? [.guildPresences, .guildMessageTyping] : []
            defaultIntents = .all.subtracting(unwanted)
        }
        token = try GatewayToken.read(fields["token"])
        intents = try Self.intents(fields["intents"])
        shard = try Self.shard(fields["shard"])
        if let presence = fields["presence"], !presence.isNull { self.presence = presence }
        hasLazyMembers = fields["lazy_members"]?.boolValue ?? false
        takesRollbacks = fields["rollbacks"]?.boolValue ?? false
        wantsMergedMembers = (fields["capabilities"]?.coercedInt ?? 0) & Self.mergedMembersCapability != 0
        if let list = fields["watch"], !list.isNull {
            guard let channels = WatchRequest.channels(list) else { throw .close(.undecodable) }
            watch = channels
        }
        if let parts = fields["parts"], !parts.isNull {
            guard let held = PartsClaim(parts) else { throw .close(.undecodable) }
            claim = PendingClaim(kind: .ready, claim: held, request: fields["request"]?.objectValue.map(JSON.object))
        }
        let threshold = fields["large_threshold"]?.coercedInt ?? Self.thresholds.lowerBound
        largeThreshold = min(max(threshold, Self.thresholds.lowerBound), Self.thresholds.upperBound)
    }

    private static func intents(_ value: JSON?) throws(SessionRefusal) -> Intents? {
        guard let value, !value.isNull else { return nil }
        guard let number = value.coercedInt, number >= 0 else { throw .close(.invalidIntents) }
        return Intents(rawValue: UInt64(number))
    }

    private static func shard(_ value: JSON?) throws(SessionRefusal) -> (index: Int, count: Int)? {
        guard let value, !value.isNull else { return nil }
        guard let pair = value.arrayValue, pair.count == 2, let index = pair[0].coercedInt,
            let count = pair[1].coercedInt,
            count >= 1, (0..<count).contains(index)
        else { throw .close(.invalidShard) }
        return (index, count)
    }

    /// Builds the request to the session layer.
    /// - Throws: the code to close a bot with that gave no intents.
    func request(as identity: GatewayIdentity) throws(SessionRefusal) -> IdentifyRequest {
        guard let intents = intents ?? (identity.isBot ? defaultIntents : .all) else { throw .close(.invalidIntents) }
        guard !identity.isBot || intents.isSubset(of: .accepted) else { throw .close(.invalidIntents) }
        var request = IdentifyRequest(
            intents: intents.intersection(.all), largeThreshold: largeThreshold, shard: shard,
            presence: identity.tokenLimits.access == .read ? .none : presence)
        // A bot has no read state, and chooses its events by intents.
        request.watch = identity.isBot ? nil : watch
        request.hasLazyMembers = hasLazyMembers || request.watch != nil
        request.takesRollbacks = takesRollbacks
        request.wantsMergedMembers = wantsMergedMembers && !identity.isBot
        return request
    }
}

/// The body of op 6 (protocol 7.5).
struct ResumePayload {
    /// As in ``IdentifyPayload/token``.
    var token: String?
    var sessionIdentifier: String
    /// The last sequence number that the client has.
    var sequence: UInt64
    var acceptsQueue: Bool
    /// Opens a new session if this one is gone. Its token is ignored.
    var identify: IdentifyPayload?

    /// - Throws: the code to close with.
    init(_ body: JSON, version: APIVersion = .v10) throws(SessionRefusal) {
        guard let fields = body.objectValue else { throw .close(.undecodable) }
        token = try GatewayToken.read(fields["token"])
        acceptsQueue = fields["queue"] == true
        if let body = fields["identify"], !body.isNull { identify = try IdentifyPayload(body, version: version) }
        // Both are null if the connection broke before READY. That must get INVALID_SESSION: after a close, libraries resume again.
        sessionIdentifier = fields["session_id"]?.stringValue ?? ""
        switch fields["seq"] {
        case nil, .null?: sequence = 0
        case let value?:
            guard let number = value.coercedInt else { throw .close(.undecodable) }
            guard number >= 0 else { throw .close(.invalidSequence) }
            sequence = UInt64(number)
        }
    }
}

/// The `token` of IDENTIFY and RESUME.
private enum GatewayToken {
    static func read(_ value: JSON?) throws(SessionRefusal) -> String? {
        switch value {
        case nil, .null?:
            return nil
        case .string(let text)?:
            for prefix in ["Bot ", "Bearer "] where text.hasPrefix(prefix) {
                return String(text.dropFirst(prefix.count))
            }
            return text
        default:
            throw .close(.undecodable)
        }
    }
}
