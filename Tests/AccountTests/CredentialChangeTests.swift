import FluxCommands
import FluxCore
import HTTPTypes
import Testing

@testable import FluxAPI

/// `PATCH /users/@me` where it is about the password or the address (protocol 5.2): both need the present password.
@Suite(.serialized, .timeLimit(.minutes(10))) struct CredentialChangeTests {
    private func change(_ node: AccountNode, _ who: TestAnswer, _ body: JSON) async throws -> TestAnswer {
        try await node.send(.patch, "/users/@me", AccountNode.bearing(who), body)
    }

    private func logIn(_ node: AccountNode, _ password: JSON) async throws -> TestAnswer {
        try await node.post("/auth/login", ["login": "ada", "password": password, "return_token": true])
    }

    @Test func aNewPasswordTakesThePlaceOfTheOldAndEndsOtherLogins() async throws {
        let node = try await AccountNode.start()
        let here = try await node.register("ada")
        let elsewhere = try await logIn(node, "correct horse")
        let answer = try await change(
            node, here, ["password": "correct horse", "new_password": "battery staple", "global_name": "Ada"])
        #expect(answer.status == 204)
        #expect(try await logIn(node, "correct horse").status == 401)
        #expect(try await logIn(node, "battery staple").status == 200)
        #expect(try await node.get("/users/@me/settings", AccountNode.bearing(here)).status == 204)
        #expect(try await node.get("/users/@me/settings", AccountNode.bearing(elsewhere)).status == 401)
        #expect(
            try await node.post("/auth/refresh", ["refresh_token": elsewhere.json["refresh_token"] ?? nil]).status
                == 401)
        #expect(node.revoker.revocations.count == 1)
        // The rest of the body went its way, and no password with it.
        #expect(node.owners.user.first?.body == ["global_name": "Ada"])
    }

    @Test func aWrongOrMissingPasswordIsSaidAndChangesNothing() async throws {
        let node = try await AccountNode.start()
        let ada = try await node.register("ada")
        for (body, field, code) in [
            (["password": "wrong horse", "new_password": "battery staple"], "password", "PASSWORD_DOES_NOT_MATCH"),
            (["password": "wrong horse", "username": "eve"], "password", "PASSWORD_DOES_NOT_MATCH"),
            (["new_password": "battery staple"], "password", "BASE_TYPE_REQUIRED"),
            (["email": "ada@example.org"], "password", "BASE_TYPE_REQUIRED"),
            (["password": "correct horse", "new_password": "short"], "new_password", "PASSWORD_BAD_LENGTH"),
            (["password": "correct horse", "email": "nowhere"], "email", "EMAIL_TYPE_INVALID_EMAIL"),
            (["password": 5], "password", "STRING_TYPE_CONVERT"),
        ] as [(JSON, String, String)] {
            let answer = try await change(node, ada, body)
            #expect(answer.status == 400 && answer.code == 50035, "\(body)")
            #expect(answer.complaint(field) == code, "\(body)")
        }
        #expect(node.owners.user.isEmpty)
        #expect(try await logIn(node, "correct horse").status == 200)
        #expect(node.revoker.revocations.isEmpty)
    }

    @Test func anAddressNeedsThePasswordOnlyWhereItChanges() async throws {
        let node = try await AccountNode.start()
        let ada = try await node.post(
            "/auth/register",
            ["username": "ada", "password": "correct horse", "email": "ada@example.org", "return_token": true])
        #expect(try await change(node, ada, ["email": "ada@example.org", "bio": "b"]).status == 204)
        #expect(try await change(node, ada, ["email": "new@example.org", "password": "correct horse"]).status == 204)
        #expect(try await change(node, ada, ["email": nil, "password": "correct horse"]).status == 204)
        #expect(node.owners.user.map(\.body) == [["bio": "b"], ["email": "new@example.org"], ["email": nil]])
    }

    /// Whoever has found an open browser does not find the password by trying.
    @Test func guessesAreLimited() async throws {
        let node = try await AccountNode.start(
            limits: RateLimitConfiguration(rules: [.login: .init(tokens: 2, seconds: 60)]))
        let ada = try await node.register("ada")
        for expected in [400, 400, 429] {
            let answer = try await node.send(
                .patch, "/users/@me", AccountNode.bearing(ada), ["password": "guess"], from: "203.0.113.9")
            #expect(answer.status == expected)
        }
        #expect(
            try await node.send(.patch, "/users/@me", AccountNode.bearing(ada), ["bio": "b"], from: "203.0.113.9")
                .status
                == 204)
    }
}
