import FluxCore
import FluxStore
import HTTPTypes

/// Verifying an address, and resetting a password through a verified one.
struct MailRoutes {
    let system: AccountSystem
    let configured: AccountMail?

    private var mail: AccountMail {
        get throws(APIError) {
            guard let configured else { throw APIError(status: 404, code: 0, message: "This server sends no mail.") }
            return configured
        }
    }

    @RouteBuilder var routes: [Route] {
        Route(
            .post, "/auth/verify/resend", "Ask for a verification mail", access: .person,
            notes: """
                The link is valid for a day. A permanent refusal by the mail server gets 424, and a temporary failure is
                retried.
                """
        ) { request in
            guard let user = try await Users(system.database).find(request.caller.userID) else {
                throw APIError.unauthorized
            }
            try await mail.send(.verifyEmail, to: user)
            return .noContent
        }
        Route(
            .post, "/auth/verify", "Verify the mail address", access: .anyone, limit: .login, body: ["token": .text],
            errors: [50014], notes: "Another account's verified address gets the form error EMAIL_ALREADY_REGISTERED."
        ) { request in
            let token = try FormReader.only("token", of: await request.json())
            // It grants nothing, so it may be opened twice: by a mail scanner and by the person.
            let user = try await system.tickets.user(of: token, .verifyEmail, spending: false)
            // Only somebody who reads the address's mail learns that it is taken.
            if let email = user.email, try await !system.methods.verify(email: email, of: user.id) {
                throw AccountService.taken("email")
            }
            return .noContent
        }
        Route(
            .post, "/auth/forgot", "Ask for a password reset", access: .anyone, limit: .login, body: ["login": .text],
            notes: """
                The link is valid for an hour, and goes only to a verified address. An unknown account gets 204 too.
                """
        ) { request in
            let login = try FormReader.only("login", of: await request.json(limit: 4 << 10))
            guard try mail.enqueue(.reset(login: login)) else { throw APIError.rateLimited(retryAfter: 60) }
            return .noContent
        }
        Route(
            .post, "/auth/reset", "Reset the password", access: .anyone, limit: .login,
            body: ["token": .text, "password": .password], errors: [50014],
            notes: "It also takes the account back, and logs nobody in."
        ) { request in
            var form = FormReader(try await request.json())
            let (token, password) = (form.required("token"), form.required("password", RegistrationForm.readPassword))
            try form.check()
            let user = try await system.tickets.user(of: token, .resetPassword, spending: false)
            // A refused password leaves the link usable.
            try PasswordStrength.require(password, names: user.names)
            try await system.tickets.user(of: token, .resetPassword, spending: true)
            // It logs nobody in: the second factor is still asked for.
            let cookie = try await system.accounts.changePassword(to: password, of: user.id, keeping: nil)
            var response = APIResponse.noContent
            response.headers.append(cookie)
            return response
        }
    }
}
