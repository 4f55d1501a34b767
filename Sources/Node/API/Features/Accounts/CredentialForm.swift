import FluxCore

/// The fields that `PATCH /users/@me` changes only for those who know the present password: the password and the address.
struct CredentialForm: Sendable {
    /// The present one. What it confirms may be in the rest of the body, too.
    let password: String?
    let newPassword: String?
    /// Whether the address is asked to become another one, or none.
    let changesEmail: Bool
    let secondFactor: SecondFactorProof?

    /// A verified address resets the password, so it is guarded like the password itself.
    var needsSecondFactor: Bool { newPassword != nil || changesEmail }

    /// Nil for a body that has nothing to do with credentials.
    /// - Parameter email: the present address; clients send it along with the rest of the profile.
    init?(_ body: JSON, email: String?) throws(APIError) {
        guard ["password", "new_password", "email"].contains(where: { body[$0] != nil }) else { return nil }
        var reader = FormReader(body)
        password = reader.optional("password") { text, _ in text }
        newPassword = reader.optional("new_password", RegistrationForm.readPassword)
        changesEmail = reader.optional("email", RegistrationForm.readEmail) != email && body["email"] != nil
        secondFactor = try SecondFactorProof(body)
        if password == nil, needsSecondFactor {
            // Says that it is missing.
            _ = reader.required("password") { text, _ in text }
        }
        try reader.check()
    }
}
