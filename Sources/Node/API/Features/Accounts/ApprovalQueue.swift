import FluxCommands
import FluxCore
import FluxSecurity
import FluxStore

/// Registration with approval. An applicant has no account until an administrator approves.
struct ApprovalQueue: Sendable {
    let system: AccountSystem
    let services: Services

    var store: Registrations { Registrations(system.database) }

    var job: Job { Job("registrations.expire", every: .seconds(3_600)) { try await store.removeExpired() } }

    /// Queues a registration. Refuses like an open one, and also when there is no room.
    func apply(_ form: RegistrationForm, reason: String, identity: ProviderIdentity?, from address: ClientAddress)
        async throws
    {
        let user = try await system.accounts.newUser(form, identity: identity)
        // An approval would pass the reservation, as every account does that an administrator makes.
        if try await Accounts(system.database).isReserved(username: user.username) {
            throw AccountService.taken("username")
        }
        // Asked first, so that a full queue costs no hash.
        guard try await store.hasRoom(for: address.limitingPrefix) else { throw APIError.tooManyRegistrations }
        // A proof from Discord comes in the same field, and is of no use later.
        let invite = form.invite?.hasPrefix(ProofLinks.prefix) == true ? nil : form.invite
        let login: FirstFactor
        if let identity {
            login = .identity(identity)
        } else {
            login = .password(hash: try await system.accounts.hash(form.password))
        }
        do {
            let isQueued = try await store.add(
                user, login, reason: reason, invite: invite, address: address.description,
                network: address.limitingPrefix)
            guard isQueued else { throw APIError.tooManyRegistrations }
        } catch StoreError.constraint("registrations_username_key", _) {
            throw AccountService.taken("username")
        } catch StoreError.constraint("registrations_email_key", _) {
            throw AccountService.taken("email")
        } catch StoreError.constraint("registrations_identity_key", _) {
            throw APIError.identityTaken
        }
        await announce()
    }

    /// Makes the account, and uses the invite that the applicant came with.
    func approve(_ id: Snowflake) async throws -> UserID {
        let invite = try await store.invite(of: id)
        // A new id, because guilds judge an account's age by it.
        let userID = try services.owners.mintID()
        do {
            guard try await store.approve(id, as: userID) else { throw APIError.unknownRegistration }
        } catch StoreError.constraint(let name, _) {
            let what = name == "users_email_key" ? "email address" : name == "identities_pkey" ? "identity" : "username"
            throw APIError.notAdministrable(
                "An account has taken this \(what) meanwhile. Change that account, or reject the registration.")
        }
        if let invite { await services.accept(invite: invite, byNew: userID, logger: system.logger) }
        await announce()
        return userID
    }

    /// Rejects a range of ids, and returns how many waited there.
    func reject(from first: Snowflake?, through last: Snowflake) async throws -> Int {
        let count = try await store.reject(from: first, through: last)
        await announce()
        return count
    }

    /// Tells administrators how many wait. A failure loses nothing: a client asks with each new session.
    private func announce() async {
        do {
            let announcement: JSON = try await AdminState(system.database).current()[.announcement] ?? .null
            let body: JSON = ["announcement": announcement, "pending_registrations": JSON(try await store.count())]
            _ = try await boundedMap(AdministeredUsers(system.database).administrators(), concurrency: 8) { user in
                await services.announce(.announcementUpdate, body, to: user)
            }
        } catch { system.logger.info("administrators were not told of the registrations: \(error)") }
    }
}

extension APIError {
    /// For an applicant who has proven who they are.
    static func notApproved(isRejected: Bool) -> APIError {
        isRejected
            ? APIError(status: 403, code: 910_075, message: "An administrator has rejected your registration.")
            : APIError(
                status: 403, code: 910_074, message: "Your registration is waiting for an administrator's approval.")
    }
    static let tooManyRegistrations = APIError(
        status: 403, code: 910_076, message: "Too many registrations are waiting for approval. Try again later.")
    /// It is not pending.
    static let unknownRegistration = APIError(status: 404, code: 910_077, message: "Unknown Registration")
    static let approvalRequired = APIError.form(
        ["reason"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
}
