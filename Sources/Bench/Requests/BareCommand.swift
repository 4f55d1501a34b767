import ArgumentParser
import FluxCore
import FluxStore
import Foundation
import Hummingbird
import Logging
import NIOConcurrencyHelpers

/// `flux-bench bare`: the yardstick of `rest`. It is the only command that is a server.
struct BareCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bare", abstract: "A bare route that only commits a message, to compare `rest` with.",
        discussion:
            "It checks nothing and tells nobody. Standard input names the database: a node's, and one to throw away.")

    @Option(help: "The port on the loopback.")
    var port: Int

    func run() async throws {
        guard let url = readLine() else { throw ValidationError("standard input has no database URL") }
        let database = try Database(
            configuration: DatabaseConfiguration(url: url, connections: 16), logger: Logger(label: "bare"))
        let last = NIOLockedValueBox(Snowflake.lowest(atMilliseconds: Timestamp.now().milliseconds).rawValue)
        let router = Router()
        router.post("/api/v10/channels/:channel/messages") { request, _ in
            let body = try await request.body.collect(upTo: 1 << 16)
            let id = last.withLockedValue { last in
                last += 1
                return Snowflake(last)
            }
            // Channel 1 belongs to no guild, so that no real history gets these rows.
            let message = Message(
                id: id, channelID: Snowflake(1), guildID: nil, authorID: Snowflake(1),
                content: try JSON.parse(body.readableBytesView)["content"]?.stringValue ?? "", seq: id.signed, epoch: 1)
            _ = try await database.run(LaneStatements.insertNewMessages([MessageRow(message)]))
            return body
        }
        try await Hummingbird.Application(
            router: router, configuration: .init(address: .hostname("127.0.0.1", port: port))
        ).runService()
    }
}
