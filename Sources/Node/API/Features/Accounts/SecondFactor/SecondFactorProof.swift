import FluxCore

/// The second factor with which somebody who is logged in confirms a change.
enum SecondFactorProof: Sendable {
    /// Of the authenticator app, or a recovery code.
    case code(String)
    case passkey(JSON)

    /// Nil for a body with neither.
    init?(_ body: JSON, codeField: String = "code") throws(APIError) {
        var form = FormReader(body)
        let code = form.optional(codeField) { text, _ in text }
        try form.check()
        if let passkey = body["passkey"], !passkey.isNull {
            self = .passkey(passkey)
        } else if let code {
            self = .code(code)
        } else {
            return nil
        }
    }
}
