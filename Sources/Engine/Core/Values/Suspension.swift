/// Why an invite, a webhook, a template or a bot does not work (docs/api/suspensions.md). Each cause ends by itself.
package struct Suspension: Sendable, Equatable {
    /// The audit entries of the sponsor's kicks, bans and prunes. Only an undo takes one back. Id 0 stands for a ban without an entry.
    package var removals: [Snowflake] = []
    /// The sponsor's account is locked or deleted.
    package var isLocked = false
    /// The sponsor has left, or has lost the permission.
    package var hasLostRight = false
    package var isTimedOut = false

    package init() {}

    /// Reads the stored form.
    package init(json: JSON?) {
        removals = json?.elements("removals").compactMap(\.snowflakeValue) ?? []
        (isLocked, hasLostRight) = (json?["locked"]?.boolValue ?? false, json?["lost_right"]?.boolValue ?? false)
        isTimedOut = json?["timed_out"]?.boolValue ?? false
    }

    /// Whether there is any cause.
    package var holds: Bool { isLasting || isTimedOut }

    /// Whether there is a cause that time does not end.
    package var isLasting: Bool { isLocked || hasLostRight || !removals.isEmpty }

    /// The stored form; nil without a cause.
    package var encoded: [UInt8]? {
        guard holds else { return nil }
        let json: JSON = [
            "removals": .array(removals.map { JSON($0) }), "locked": .bool(isLocked), "lost_right": .bool(hasLostRight),
            "timed_out": .bool(isTimedOut),
        ]
        return json.encoded()
    }
}

/// Something that acts in a guild by one account's right. That account is its sponsor: its creator, or a bot's owner.
package struct Sponsored: Sendable, Equatable {
    /// The raw value is the API's `type`.
    package enum Kind: String, Sendable, CaseIterable { case bot, webhook, invite, template }

    /// A guild has one template at most.
    package enum ID: Sendable, Hashable {
        case bot(UserID)
        case webhook(WebhookID)
        case invite(String)
        case template

        package var kind: Kind {
            switch self {
            case .bot: .bot
            case .webhook: .webhook
            case .invite: .invite
            case .template: .template
            }
        }
    }

    /// What a suspended bot was as a member.
    package struct FormerMember: Sendable, Equatable {
        package var user: User
        package let roles: [RoleID]
        package let nick: String?
        package let joinedAt: Timestamp

        package init(user: User, roles: [RoleID], nick: String?, joinedAt: Timestamp) {
            (self.user, self.roles, self.nick, self.joinedAt) = (user, roles, nick, joinedAt)
        }
    }

    package let id: ID
    package var sponsorID: UserID
    /// Of a webhook or an invite.
    package var channelID: ChannelID?
    package var suspension: Suspension
    /// Set while a bot is suspended.
    package var former: FormerMember?

    package init(_ id: ID, sponsorID: UserID, channelID: ChannelID? = nil, suspension: Suspension = Suspension()) {
        (self.id, self.sponsorID, self.channelID, self.suspension) = (id, sponsorID, channelID, suspension)
    }
}

extension APIError {
    package static let webhookSuspended = APIError(
        status: 403, code: 910_190, message: "This webhook is suspended. The server's owner can adopt it.")
    package static let botSuspended = APIError(
        status: 403, code: 910_191, message: "This bot is suspended here. The server's owner can adopt or remove it.")
    package static let unknownSuspension = APIError(status: 404, code: 910_192, message: "This is not suspended.")
}
