import FluxCore
import Testing

/// `flux demo` and a node on what it has written: what a visitor does first works.
@Suite struct DemoTests {
    @Test func aVisitorLooksAroundAndSaysSomething() async throws {
        let directory = try SystemDirectory()
        defer { directory.remove() }
        let fill = ["demo", "--data-dir", directory.path, "--password", "correct horse"]
        let filled = try await ChildProcess.run(fill, within: .seconds(600))
        #expect(filled.ending == .exit(0), "\(filled.errors)")
        #expect(filled.output.contains("Log in as nia with the password correct horse"))

        let node = try await NodeProcess.start(in: directory)
        let door = HTTPClient(port: node.port)
        defer { door.close() }
        let login = try await door.send(
            .POST, "/api/v10/auth/login", ["login": "nia", "password": "correct horse", "return_token": true])
        let token = try #require(login.body["token"]?.stringValue)
        let nia = GatewayClient(port: node.port, token: token)
        let ready = try await nia.identify()
        #expect(ready.data["guilds"]?.arrayValue?.count == 3)
        #expect(ready.data["relationships"]?.arrayValue?.count == 6)
        let club = try #require(ready.data["guilds"]?.arrayValue?.compactMap { $0["id"]?.snowflakeValue }.min())
        let channels = try await door.send(
            .GET, "/api/v10/guilds/\(club)/channels", headers: [("Authorization", token)]
        ).body.arrayValue
        #expect(channels?.filter { $0["type"] == 2 }.map { $0["name"] } == ["Lounge"])
        let sounds = try await door.send(
            .GET, "/api/v10/guilds/\(club)/soundboard-sounds", headers: [("Authorization", token)])
        let stickers = try await door.send(
            .GET, "/api/v10/guilds/\(club)/stickers", headers: [("Authorization", token)])
        #expect(sounds.body["items"]?.arrayValue?.count == 3)
        #expect(stickers.body.arrayValue?.count == 3)
        #expect(try await node.stop() == .exit(0))

        // Whoever lives there is left alone.
        let again = try await ChildProcess.run(fill, within: .seconds(60))
        #expect(again.ending == .exit(1))
        #expect(again.errors.contains("people have accounts on this server"))
    }
}
