import FluxCore

/// A way of taking an account back. All of them end logins; `Credential` lists what else they end (docs/api/accounts.md).
package enum Revocation: Sendable, Equatable {
    /// The person logs out other devices.
    case deviceLogout([LoginID])
    case passwordChange(keeping: LoginID)
    /// By mail, or by an administrator.
    case passwordReset
    case administratorLogout
    case lock

    /// What a login can leave behind that reads or acts for its account. Any login may have made it, so all of a kind end together.
    enum Credential: CaseIterable {
        case ticket
        case calendarFeed
        case scheduledMessage
        case authorizedApp
        case passwordlessPasskey
        case linkedIdentity

        func isEnded(by revocation: Revocation) -> Bool {
            switch self {
            case .ticket, .calendarFeed, .scheduledMessage: true
            // A lock suspends it instead, so that a mistaken one can be undone.
            case .authorizedApp: revocation != .lock
            // Adding these takes the password, and its owner has lost control of that only if they need a reset.
            case .passwordlessPasskey, .linkedIdentity: revocation == .passwordReset
            }
        }

        func ending(of userID: UserID) -> Statement {
            switch self {
            case .ticket: Statement(AccountTickets.Queries.revoke, [.text(userID.description)])
            case .calendarFeed: Statement(CalendarFeeds.Queries.remove, [.id(userID)])
            case .scheduledMessage: ScheduledMessages.stoppingAll(of: userID)
            case .authorizedApp: Statement(OAuthGrants.Queries.deleteOfPerson, [.id(userID)])
            case .passwordlessPasskey: Statement(Passkeys.Queries.requirePassword, [.id(userID)])
            case .linkedIdentity: Statement(SignInMethods.Queries.unlink, [.id(userID)])
            }
        }
    }

    fileprivate func endingLogins(of userID: UserID, at now: Timestamp) -> Statement {
        let (query, ids): (PreparedQuery, [LoginID]) =
            switch self {
            case .deviceLogout(let ids): (Logins.Queries.end, ids)
            case .passwordChange(let kept): (Logins.Queries.endOthers, [kept])
            case .passwordReset, .administratorLogout, .lock: (Logins.Queries.endOthers, [])
            }
        return Statement(query, [.id(userID), .ids(ids), .timestamp(now)])
    }
}

extension Logins {
    /// Ends everything that a revocation ends, in one transaction with the new password if there is one.
    /// - Returns: the logins that have ended.
    package func revoke(_ revocation: Revocation, of userID: UserID, passwordHash: String?, at now: Timestamp)
        async throws(StoreError) -> [LoginID]
    {
        var statements = [Statement.lockUserRow(userID, requiring: nil), revocation.endingLogins(of: userID, at: now)]
        statements += Revocation.Credential.allCases.filter { $0.isEnded(by: revocation) }.map { $0.ending(of: userID) }
        if let passwordHash {
            statements.append(
                Statement(Accounts.Queries.setPassword, [.id(userID), .text(passwordHash), .timestamp(now)]))
        }
        return try await database.transaction(statements)[1].map { row throws(StoreError) in try row.id(0) }
    }
}

extension Statement {
    /// Locks an account's row, so that the transaction comes wholly before or after a revocation or the account's deletion.
    /// It violates `login_ended` if that login has ended.
    static func lockUserRow(_ userID: UserID, requiring loginID: LoginID?) -> Statement {
        Statement(Logins.Queries.require, [.id(userID), .id(loginID)])
    }
}
