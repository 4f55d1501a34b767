// Answers "!ping" with "pong". It reads the server's address from FLUX_URL and a bot's token from BOT_TOKEN.
import FluxClient
import FluxCore
import Foundation

func log(_ line: String) { FileHandle.standardError.write(Data("\(line)\n".utf8)) }

do {
    let environment = ProcessInfo.processInfo.environment
    let client = try GatewayClient(url: environment["FLUX_URL"] ?? "", intents: [.guildMessages, .messageContent]) {
        environment["BOT_TOKEN"] ?? ""
    }
    for try await event in try await client.connect() {
        log(event.name)
        guard event.name == "MESSAGE_CREATE", event.data["content"] == "!ping",
            let channel = event.data["channel_id"]?.snowflakeValue
        else { continue }
        do { try await client.send("pong", to: channel) } catch { log("not sent: \(error)") }
    }
} catch {
    log("\(error)")
    exit(1)
}
