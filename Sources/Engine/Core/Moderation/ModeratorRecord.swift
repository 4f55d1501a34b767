/// One account's latest harmful actions in a guild, and what follows from them: a warning to the owner, and a hold (docs/api/holds.md).
///
/// The record is stored just before the action, so an action whose commit fails still counts. Commands and sends carry
/// their login, because a confirmation frees only that login.
package struct ModeratorRecord: Sendable, Equatable {
    /// How an account is stopped.
    package enum Hold: String, Sendable {
        /// Each login must confirm who it is.
        case confirmation
        /// It can only read, until the owner lifts that.
        case suspension
    }

    /// So many points within `windowSeconds` cause a warning and a hold.
    package static let threshold = 10
    package static let windowSeconds: Int64 = 600
    /// The least time between two warnings, unless there is a new hold or a new retention policy.
    package static let pauseSeconds: Int64 = 3_600
    /// For so long a confirmed login is not asked again.
    package static let trustSeconds: Int64 = 4 * 3_600
    /// For so long a hold outlasts its first confirmation, and an account is not held after the owner has lifted a hold.
    package static let graceSeconds: Int64 = 3_600
    /// So many deleted messages of other people make a point.
    private static let messagesPerPoint = 50
    private static let loginLimit = 10

    /// An id for each point, newest first.
    package private(set) var points: [Snowflake] = []
    /// The deleted messages that do not make a whole point yet.
    package private(set) var messages = 0
    /// The id of the action that caused the last warning.
    package private(set) var warningID: Snowflake?
    /// The channels that one link or `@everyone` reached, when that last gave points.
    package private(set) var spread: Spread?
    /// When it last set a retention policy that deletes sooner.
    package private(set) var retentionAt: Timestamp?
    private var hold: Hold?
    /// Nil while the hold has no end.
    private var holdEndsAt: Timestamp?
    private var liftedAt: Timestamp?
    /// Oldest first.
    private var confirmations: [Confirmation] = []

    package struct Spread: Sendable, Equatable {
        package let channels: Int
        package let at: Timestamp
    }

    private struct Confirmation: Equatable {
        let login: LoginID
        let at: Timestamp
    }

    package init() {}

    package func hold(at now: Timestamp) -> Hold? { holdEndsAt.map { $0 <= now } == true ? nil : hold }

    package var isSuspended: Bool { hold == .suspension }

    /// The hold that stops a login now. Nil stands for whatever acts for the account without one.
    package func hold(on login: LoginID?, at now: Timestamp) -> Hold? {
        hold(at: now).flatMap { isExempt(login, from: $0, at: now) ? nil : $0 }
    }

    /// Whether reaching the threshold does not stop a login now.
    package func isExempt(_ login: LoginID?, from hold: Hold, at now: Timestamp) -> Bool {
        if let liftedAt, liftedAt.adding(seconds: Self.graceSeconds) > now { return true }
        return hold == .confirmation
            && confirmations.contains { $0.login == login && $0.at.adding(seconds: Self.trustSeconds) > now }
    }

    /// Until then it may decide something; nil while a hold has no end.
    package var neededUntil: Timestamp? {
        if hold != nil, holdEndsAt == nil { return nil }
        return [
            points.first?.timestamp.adding(seconds: Self.windowSeconds),
            warningID?.timestamp.adding(seconds: Self.pauseSeconds), holdEndsAt,
            liftedAt?.adding(seconds: Self.graceSeconds), confirmations.last?.at.adding(seconds: Self.trustSeconds),
        ].compactMap(\.self).max() ?? Timestamp(microseconds: 0)
    }

    /// Counts an action, whose id gives its time.
    /// - Parameter new: the hold that follows at the threshold, if any.
    package mutating func count(_ added: Int, at id: Snowflake, by login: LoginID?, holding new: Hold?) {
        guard added > 0 else { return }
        let now = id.timestamp
        points = Array((repeatElement(id, count: min(added, Self.threshold)) + points).prefix(Self.threshold))
        if let last = warningID, last.timestamp.adding(seconds: Self.pauseSeconds) <= now { warningID = nil }
        guard points.count(where: { $0.timestamp.adding(seconds: Self.windowSeconds) >= now }) == Self.threshold
        else { return }
        if let new, !isSuspended, hold(at: now) != new, !isExempt(login, from: new, at: now) {
            (hold, holdEndsAt, warningID) = (new, nil, id)
        }
        warningID = warningID ?? id
    }

    /// Adds deleted messages, and returns the points that they complete.
    package mutating func add(deletedMessages count: Int) -> Int {
        let (whole, rest) = (messages + count).quotientAndRemainder(dividingBy: Self.messagesPerPoint)
        messages = rest
        return whole
    }

    package mutating func note(spreadTo channels: Int, at now: Timestamp) {
        spread = Spread(channels: channels, at: now)
    }

    package mutating func warnOfRetention(at id: Snowflake) { (warningID, retentionAt) = (id, id.timestamp) }

    /// Frees this login alone, because another one may be stolen.
    package mutating func confirm(_ login: LoginID, at now: Timestamp) {
        confirmations =
            confirmations.filter { $0.login != login }.suffix(Self.loginLimit - 1)
            + [Confirmation(login: login, at: now)]
        if hold == .confirmation { holdEndsAt = holdEndsAt ?? now.adding(seconds: Self.graceSeconds) }
    }

    package mutating func lift(at now: Timestamp) { (hold, holdEndsAt, liftedAt, points) = (nil, nil, now, []) }
}

extension ModeratorRecord {
    /// - Parameter state: what `state` gave, or null.
    package init(points: [Snowflake], messages: Int, warningID: Snowflake?, state: JSON) {
        func time(_ value: JSON?) -> Timestamp? { value?.intValue.map { Timestamp(milliseconds: Int64($0)) } }
        self.init()
        (self.points, self.messages, self.warningID) = (points, messages, warningID)
        hold = state["hold"]?.stringValue.flatMap(Hold.init)
        holdEndsAt = time(state["hold_ends_at"])
        liftedAt = time(state["lifted_at"])
        retentionAt = time(state["retention_at"])
        spread = time(state["spread_at"]).map { Spread(channels: state["spread_channels"]?.intValue ?? 0, at: $0) }
        for one in state.elements("confirmations") {
            guard let login = one["login_id"]?.snowflakeValue, let at = time(one["at"]) else { continue }
            confirmations.append(Confirmation(login: login, at: at))
        }
    }

    /// The stored form of what has no column of its own. Times are in milliseconds.
    package var state: JSON {
        func time(_ moment: Timestamp?) -> JSON { moment.map { JSON(Int($0.milliseconds)) } ?? .null }
        return [
            "hold": hold.map { JSON.string($0.rawValue) } ?? .null, "hold_ends_at": time(holdEndsAt),
            "lifted_at": time(liftedAt), "retention_at": time(retentionAt), "spread_at": time(spread?.at),
            "spread_channels": JSON(spread?.channels ?? 0),
            "confirmations": .array(confirmations.map { ["login_id": JSON($0.login), "at": time($0.at)] }),
        ]
    }
}

extension APIError {
    /// The account has a hold. Clients read the path from the message, because the refused request need not name its
    /// guild.
    package static func confirmationRequired(in guildID: GuildID) -> APIError {
        APIError(
            status: 403, code: 910_210,
            message: "First confirm that it is you, with POST /guilds/\(guildID)/confirmation")
    }

    package static let accountSuspended = APIError(
        status: 403, code: 910_211, message: "You are suspended in this guild, until its owner lifts that.")
}
