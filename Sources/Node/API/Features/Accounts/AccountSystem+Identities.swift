import FluxCore
import FluxStore

/// What the OpenID provider and home servers have in common.
extension AccountSystem {
    /// The account that a proven identity leads to; nil if it may register. Throws 403 for an applicant.
    func user(with identity: ProviderIdentity, under gate: RegistrationGate) async throws -> User? {
        if let user = try await methods.user(with: identity) {
            guard user.isDeleted else { return user }
            // An older node deletes an account without its identities.
            try await methods.unlink(user.id)
        }
        if gate.mode == .approval, let isRejected = try await Registrations(database).isRejected(identity) {
            throw APIError.notApproved(isRejected: isRejected)
        }
        return nil
    }

    /// Runs `add`. If that gives an account with a home its first second factor, its other logins end and it stops sharing counts,
    /// because whoever held the home's domain may have made those logins and the token.
    func addingSecondFactor(
        of caller: Credential, owners: any Owners, _ add: () async throws -> [String]
    ) async throws -> [String] {
        let before = try await methods.summary(of: caller.userID)
        let codes = try await add()
        if before.recoveryCodes == nil, before.identities.contains(where: { $0.home != nil }), let own = caller.loginID
        {
            try await logins.revoke(.passwordChange(keeping: own), of: caller.userID)
            _ = try await HomeTokens(database).setShared(false, of: caller.userID)
            _ = try? await owners.publish(.userRemotesUpdate, [:], to: caller.userID)
        }
        return codes
    }

    /// Removes the caller's home server, or else their OpenID identity. It takes their password, so they must have one.
    func unlink(home: Bool, _ request: APIRequest) async throws {
        try await accounts.confirmPassword(of: request, in: request.json())
        guard try await methods.summary(of: request.caller.userID).hasPassword else { throw APIError.lastWayIn }
        try await methods.unlink(request.caller.userID, home: home)
    }
}
