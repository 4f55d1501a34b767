import FluxCore

extension Schema {
    static let password: Schema = .string(8, 1024)
    static let confirmation: Schema = ["password?": .text]
    static let newAccount = named(
        "NewAccount",
        [
            "username": .matching("^[A-Za-z0-9._]{2,32}$"), "password?": .password, "email?": .string(3, 254),
            "global_name?": .string(0, 32),
        ])
    static let session = named(
        "Session", ["user": .ownUser, "expires_in": .integer, "token?": .text, "refresh_token?": .text])
    static let secondFactorNeeded = named(
        "SecondFactorNeeded", ["mfa": .bool, "totp": .bool, "backup": .bool, "ticket": .text])
    static let recoveryCodes = named("RecoveryCodes", ["backup_codes": .list(["code": .text, "consumed": .bool])])
}

extension RouteDescription {
    static let accounts: [Self] = [
        Self(
            "GET /auth/methods", "List the ways to sign in",
            answer: ["registration": .text, "email": .bool, "oidc": .nullable(.text)]),
        Self("GET /auth/registration", "Get the registration mode", answer: ["mode": .text]),
        Self(
            "POST /auth/register", "Register",
            body: .all(.newAccount, ["invite?": .string(0, 100), "oidc_ticket?": .text, "return_token?": .bool]),
            answers: [201: .session]),
        Self(
            "POST /auth/login", "Log in", body: ["login": .text, "password": .text, "return_token?": .bool],
            answer: .either(.session, .secondFactorNeeded)),
        Self(
            "POST /auth/mfa/totp", "Give the second factor",
            body: ["ticket": .text, "code": .text, "return_token?": .bool], answer: .session),
        Self("POST /auth/refresh", "Renew a session", body: ["refresh_token?": .text], answer: .session),
        Self("POST /auth/logout", "Log out"),
        Self(
            "GET /auth/sessions", "List logins",
            answer: [
                "user_sessions": .list([
                    "id": .id, "created_at": .time, "last_used_at": .time, "client_info": .nullable(.text),
                    "address": .nullable(.text), "current": .bool,
                ])
            ]),
        Self("POST /auth/sessions/logout", "End logins", body: ["session_ids": .list(.id, 1, 100)]),
        Self("POST /auth/verify/resend", "Ask for a verification mail"),
        Self("POST /auth/verify", "Verify the mail address", body: ["token": .text]),
        Self("POST /auth/forgot", "Ask for a password reset", body: ["login": .text]),
        Self("POST /auth/reset", "Reset the password", body: ["token": .text, "password": .password]),
        Self("POST /auth/oidc/start", "Start an OpenID sign-in", answer: ["url": .text]),
        Self(
            "POST /auth/oidc/finish", "Finish an OpenID sign-in",
            body: ["code": .text, "state": .text, "return_token?": .bool],
            answer: .either(.session, .secondFactorNeeded, ["oidc_ticket": .text, "name": .text], ["linked": .bool])),
        Self("POST /users/@me/oidc/link", "Link an OpenID identity", body: .confirmation, answer: ["url": .text]),
        Self("POST /users/@me/oidc/unlink", "Unlink the OpenID identity", body: .confirmation),
        Self(
            "GET /users/@me/security", "Get the account's protection",
            answer: [
                "has_password": .bool, "mfa_enabled": .bool, "backup_codes_left": .integer, "email_verified": .bool,
                "oidc_linked": .bool,
            ]),
        Self(
            "POST /users/@me/mfa/totp/enable", "Enable TOTP",
            body: ["secret": .text, "code": .text, "password?": .text], answer: .recoveryCodes),
        Self("POST /users/@me/mfa/totp/disable", "Disable TOTP", body: ["code": .text]),
        Self("POST /users/@me/mfa/codes", "Renew recovery codes", body: ["code": .text], answer: .recoveryCodes),
        Self("POST /users/@me/archive", "Ask for an archive of own data", body: .confirmation, answer: ["url": .text]),
        Self(
            "GET /users/@me/archive/{code}", "Download the archive", path: ["code": .text],
            answer: [
                "version": .integer, "created_at": .time, "user": .ownUser, "settings": .object,
                "logins": .list(.object), "relationships": .list(.object), "guilds": .list(.object),
                "messages": .list(.object),
            ]),
        Self("POST /users/@me/delete", "Delete the own account", body: .confirmation),
        Self(
            "GET /users/@me/push", "Get the push subscription",
            answer: ["public_key": .text, "endpoint": .nullable(.text)]),
        Self(
            "PUT /users/@me/push", "Subscribe to push messages",
            body: ["endpoint": .link, "keys": ["p256dh": .text, "auth": .text]]),
        Self("DELETE /users/@me/push", "End the push subscription"),
        Self("POST /users/@me/push/test", "Send a test push message"),
    ]
}
