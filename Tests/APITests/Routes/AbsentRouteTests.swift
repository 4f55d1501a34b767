import FluxAPI
import FluxCommands
import FluxCore
import Testing

@testable import FluxCommands

/// Libraries ask unbidden for what this server has none of. They get lists, like from a server where nobody has made any.
@Suite struct AbsentRouteTests {
    /// An engine in which the caller holds these permissions in guild 3, to which channel 5 belongs.
    private static func owners(_ permissions: Permissions) -> FakeOwners {
        FakeOwners(guilds: [5: 3]) { command in
            guard case .guild(let command, _) = command, command.operation == .summary(withCounts: false) else {
                return CommandReply(status: 200, body: Array("{}".utf8))
            }
            return .ok { writer in
                writer.beginObject()
                writer.field("permissions", permissions)
                writer.endObject()
            }
        }
    }

    private static let open = [
        "/guilds/3/regions",
        "/voice/regions",
    ]
    private static let forModerators = ["/guilds/3/vanity-url"]

    @Test func whatThereIsNoneOfIsAnEmptyList() async throws {
        try await TestNode.run(owners: Self.owners(.manageGuild)) { node in
            for path in Self.open + Self.forModerators {
                let answer = try await node.client.send("GET", "/api/v10" + path, as: "bot 7")
                let empty = Self.open.contains(path) ? "[]" : #"{"code":null,"uses":0}"#
                #expect(answer.status == 200 && answer.text == empty, "\(path)")
            }
        }
    }

    @Test func itIsToldToThoseWhoMayAsk() async throws {
        try await TestNode.run(owners: Self.owners([])) { node in
            for path in Self.open { #expect(try await node.client.send("GET", "/api/v10" + path).status == 200) }
            for path in Self.forModerators {
                let answer = try await node.client.send("GET", "/api/v10" + path)
                #expect(answer.status == 403 && answer.text.contains("50013"), "\(path)")
            }
        }
        try await TestNode.run(owners: FakeOwners { _ in throw APIError.unknownGuild }) { node in
            let unknown = try await node.client.send("GET", "/api/v10/guilds/3/regions")
            let nobody = try await node.client.send("GET", "/api/v10/guilds/3/regions", as: nil)
            #expect(unknown.status == 404 && nobody.status == 401)
        }
    }
}
