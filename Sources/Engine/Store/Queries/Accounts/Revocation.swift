import FluxCore

/// A way of taking an account back. All of them end logins and personal tokens; `Credential` lists what else they end
/// (docs/api/accounts.md).
package enum Revocation: Sendable, Equatable {
    /// The person logs out other devices.
    case deviceLogout([LoginID])
    /// Also the unlinking or replacement of an OpenID identity, which stands in for the password.
    case passwordChange(keeping: LoginID)
    /// The person shuts their home server out, by unlinking or replacing it, or with a first second factor.
    case homeLockout(keeping: LoginID)
    /// The person has taken back their account at the home server, which made these logins.
    case atHome([LoginID])
    /// By mail, or by an administrator.
    case passwordReset
    case administratorLogout
    case lock

    /// What a login can leave behind that reads or acts for its account. Any login may have made it, so all of a kind end together.
    enum Credential: CaseIterable {
        case ticket
        case remoteCode
        case remoteLogin
        case calendarFeed
        case streamKey
        case scheduledMessage
        case authorizedApp
        case passwordlessPasskey
        case linkedIdentity
        case countsToken
        case botToken
        case clientSecret

        func isEnded(by revocation: Revocation) -> Bool {
            switch self {
            case .ticket, .remoteCode, .remoteLogin, .calendarFeed, .streamKey, .scheduledMessage: true
            // A lock suspends it instead, so that a mistaken one can be undone.
            case .authorizedApp: revocation != .lock
            // Adding these takes the password, and its owner has lost control of that only if they need a reset.
            case .passwordlessPasskey, .linkedIdentity: revocation == .passwordReset
            case .countsToken: if case .homeLockout = revocation { true } else { false }
            // Guilds depend on bots, so a routine logout leaves them running. A reset follows a take-over.
            case .botToken, .clientSecret: revocation == .passwordReset
            }
        }

        func ending(of userID: UserID) -> Statement {
            switch self {
            case .ticket: Statement(AccountTickets.Queries.revoke, [.text(userID.description)])
            case .remoteCode: Statement(Remotes.Queries.endCodes, [.id(userID)])
            case .remoteLogin: Statement(RemoteLogins.Queries.revoke, [.id(userID)])
            case .calendarFeed: Statement(CalendarFeeds.Queries.remove, [.id(userID)])
            case .streamKey: Statement(EncoderKeys.Queries.remove, [.id(userID)])
            case .scheduledMessage: ScheduledMessages.stoppingAll(of: userID)
            case .authorizedApp: Statement(OAuthGrants.Queries.deleteOfPerson, [.id(userID)])
            case .passwordlessPasskey: Statement(Passkeys.Queries.requirePassword, [.id(userID)])
            case .linkedIdentity: Statement(SignInMethods.Queries.unlink, [.id(userID)])
            case .countsToken: Statement(HomeTokens.Queries.end, [.id(userID)])
            case .botToken: Statement(Applications.Queries.endTokens, [.id(userID)])
            case .clientSecret: Statement(Applications.Queries.endSecrets, [.id(userID)])
            }
        }
    }

    /// The login that asks for the revocation and outlives it.
    fileprivate var keptLogin: LoginID? {
        switch self {
        case .passwordChange(let kept), .homeLockout(let kept): kept
        case .deviceLogout, .atHome, .passwordReset, .administratorLogout, .lock: nil
        }
    }

    fileprivate func endingLogins(of userID: UserID, at now: Timestamp) -> Statement {
        let (query, ids): (PreparedQuery, [LoginID]) =
            switch self {
            case .deviceLogout(let ids): (Logins.Queries.endWithPersonalTokens, ids)
            case .atHome(let ids): (Logins.Queries.endForHome, ids)
            case .passwordChange(let kept), .homeLockout(let kept): (Logins.Queries.endOthers, [kept])
            case .passwordReset, .administratorLogout, .lock: (Logins.Queries.endOthers, [])
            }
        return Statement(query, [.id(userID), .ids(ids), .timestamp(now)])
    }
}

extension Logins {
    /// Ends everything that a revocation ends, in one transaction with `change`.
    /// - Parameter notice: the id of a notice for an owner of applications, that their tokens and secrets have ended.
    /// - Returns: the logins that have ended, the bots whose tokens have, and whether the last statement has changed a row.
    package func revoke(
        _ revocation: Revocation, of userID: UserID, with change: [Statement], notice: Snowflake?, at now: Timestamp
    ) async throws(StoreError) -> (logins: [LoginID], bots: [UserID], isChanged: Bool) {
        var statements = [
            .lockUserRow(userID, requiring: revocation.keptLogin), revocation.endingLogins(of: userID, at: now),
        ]
        if let notice { statements.append(Statement(Applications.Queries.noteEnd, [.id(userID), .id(notice)])) }
        statements += Revocation.Credential.allCases.filter { $0.isEnded(by: revocation) }.map { $0.ending(of: userID) }
        let answers = try await database.transaction(statements + change)
        func ids(_ index: Int?) throws(StoreError) -> [Snowflake] {
            guard let index else { return [] }
            return try answers[index].map { row throws(StoreError) in try row.id(0) }
        }
        let bots = try ids(statements.firstIndex { $0.query.name == Applications.Queries.endTokens.name })
        return (try ids(1), bots, answers.last?.affectedCount != 0)
    }
}

extension Statement {
    /// Locks an account's row, so that the transaction comes wholly before or after a revocation or the account's deletion.
    /// It violates `login_ended` if that login has ended.
    static func lockUserRow(_ userID: UserID, requiring loginID: LoginID?) -> Statement {
        Statement(Logins.Queries.require, [.id(userID), .id(loginID)])
    }
}
