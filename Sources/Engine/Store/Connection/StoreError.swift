/// Everything that can go wrong between us and Postgres, as its caller has to tell it apart.
public enum StoreError: Error, Sendable, Hashable {
    /// No connection, or it broke under the call. A write may or may not have been committed.
    case unavailable(String)
    /// A queue is at its bound. Nothing was done; try later.
    case overloaded
    /// The call's deadline passed. A write may or may not have been committed.
    case timedOut
    /// A constraint of the schema refused the change (SQLSTATE class 23). Nothing was changed.
    case constraint(name: String, sqlState: String)
    /// Postgres refused the statement for another reason. Nothing was changed.
    case refused(sqlState: String, message: String)
    /// A newer owner or a newer incarnation of this node has taken over; nothing was changed and nothing will be.
    case fenced
    /// An answer that does not have the columns or types that the query promises.
    case corrupt(String)
    /// The statement does not fit its query: a fault of the program.
    case invalid(String)
    /// The database, or its address, cannot be used before somebody changes it; the text says what.
    case unusable(String)
    /// The server's settings would lose acknowledged writes; `remedy` says what to set.
    case unsafeSettings(setting: String, value: String, remedy: String)
    /// The schema in the database cannot be used by this version; the text says why and what to do.
    case schema(String)
    /// A private Postgres could not be started; the text says why and what to do.
    case cannotStart(String)
    /// The pool or the lane has been closed.
    case closed
}

extension StoreError: CustomStringConvertible {
    public var description: String {
        switch self {
        case .unavailable(let reason): "Postgres cannot be reached: \(reason)"
        case .overloaded: "too many calls are waiting for Postgres"
        case .timedOut: "Postgres timed out"
        case .constraint(let name, let state): "constraint \(name) refused the change (\(state))"
        case .refused(let state, let message): "Postgres refused the statement (\(state)): \(message)"
        case .fenced: "this node is no longer the owner"
        case .corrupt(let what): "unexpected response from Postgres: \(what)"
        case .invalid(let what): "statement does not fit its query: \(what)"
        case .unusable(let what): what
        case .unsafeSettings(let setting, let value, let remedy): "Postgres has \(setting) = \(value): \(remedy)"
        case .schema(let what): "database schema: \(what)"
        case .cannotStart(let what): "private Postgres: \(what)"
        case .closed: "the store is closed"
        }
    }
}

extension StoreError {
    /// Whether the same change, sent again, would be refused again: nothing but the change itself is at fault.
    public var isPermanentRefusal: Bool {
        switch self {
        case .constraint, .invalid: true
        case .refused(let state, _): !StoreError.isPassing(sqlState: state)
        case .unavailable, .overloaded, .timedOut, .fenced, .corrupt, .unusable, .unsafeSettings, .schema, .cannotStart,
            .closed:
            false
        }
    }

    /// Whether only a new connection helps: the server's copy of a query is gone (26000) or no longer fits the schema (0A000), or
    /// the server takes no writes any more, and another one may.
    var asksForNewConnection: Bool {
        if case .refused("26000", _) = self { return true }
        if case .refused("0A000", _) = self { return true }
        return isFromReadOnlyServer
    }

    /// The description, without the words that `.unavailable` puts before it.
    var reason: String {
        if case .unavailable(let reason) = self { reason } else { description }
    }

    /// Whether there was no connection, or it broke.
    var isUnavailable: Bool {
        if case .unavailable = self { true } else { false }
    }

    /// Whether the statement gave up waiting for a lock, after its timeout or in a deadlock.
    var isLockConflict: Bool {
        if case .refused(let state, _) = self { state == "55P03" || state == "40P01" } else { false }
    }

    /// Whether an outbox entry was applied before. That is normal, because entries are delivered at least once (I11).
    var isRepeatedDelivery: Bool {
        if case .constraint("outbox_applied_once", _) = self { true } else { false }
    }

    /// Whether the data, the disk or this program is at fault: SQLSTATE classes 58 (system error) and XX (internal error).
    var isDamage: Bool {
        switch self {
        case .corrupt, .invalid: true
        case .refused(let state, _): state.hasPrefix("58") || state.hasPrefix("XX")
        default: false
        }
    }

    /// Whether the server has no room for the change.
    var isFullDisk: Bool {
        if case .refused("53100", _) = self { true } else { false }
    }

    /// Whether the server did nothing because it is a standby or was made read-only.
    var isFromReadOnlyServer: Bool {
        if case .refused("25006", _) = self { true } else { false }
    }

    /// SQLSTATE classes that speak of the server's condition and not of the statement: 08 connection, 25006 read-only
    /// (a standby), 40 rollback by serialisation or deadlock, 53 resources, 55 lock not available, 57 operator
    /// intervention, 58 system error; 26000 and 0A000 ask for a fresh preparation.
    static func isPassing(sqlState: String) -> Bool {
        ["08", "40", "53", "55", "57", "58", "26"].contains(sqlState.prefix(2))
            || ["25006", "25P02", "0A000"].contains(sqlState)
    }
}
