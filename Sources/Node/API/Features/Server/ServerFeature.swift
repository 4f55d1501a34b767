import FluxCore

/// Where the gateway is and how large files may be (protocol 5.7), and the features that Flux lacks.
public struct ServerFeature: Feature {
    public let tag = "Server"
    let services: Services

    public init(services: Services) { self.services = services }

    public var routes: [Route] {
        Route(
            .get, "/gateway", "Get the gateway's address", access: .anyone,
            response: [
                "url": .text, "colors?": .text,
                "limits": [
                    "attachment_size": .integer, "attachments": .integer, "message_length": .integer,
                    "restore_seconds": .integer,
                ],
            ],
            notes: """
                `limits` and `colors` are Flux's own. `colors` is the operator's `web.colors`, unless that is the
                default.
                """
        ) { request in
            .json(withColors(["url": .string(gatewayURL(for: request)), "limits": limits]))
        }
        Route(
            .get, "/gateway/bot", "Get the gateway's address for a bot", access: .bot,
            response: [
                "url": .text, "shards": .integer,
                "session_start_limit": [
                    "total": .integer, "remaining": .integer, "reset_after": .integer, "max_concurrency": .integer,
                ],
            ]
        ) { request in
            // The starts of sessions are paced by the gateway itself, so the budget is never used up. hikari needs all keys.
            .json([
                "url": .string(gatewayURL(for: request)), "shards": 1,
                "session_start_limit": [
                    "total": 1_000, "remaining": 1_000, "reset_after": 0, "max_concurrency": 16,
                ],
            ])
        }
        AbsentRoutes(services: services).routes
    }

    /// Makes HELLO's `server` (protocol 10.11).
    package func info(with client: WebClient) -> @Sendable () -> JSON {
        let files = JSON.array(client.entryFiles.map(JSON.string))
        return { withColors(["time": .string(Timestamp.now().iso8601), "limits": limits, "client": files]) }
    }

    private func withColors(_ object: JSON) -> JSON {
        guard case .object(var fields) = object, let colors = services.colors() else { return object }
        fields["colors"] = .string(colors)
        return .object(fields)
    }

    private var limits: JSON {
        let uploads = services.multipart()
        return [
            "attachment_size": JSON(uploads.fileBytes), "attachments": JSON(uploads.files),
            "message_length": JSON(services.messageLength()), "restore_seconds": JSON(Int(services.restoreSeconds())),
        ]
    }

    private func gatewayURL(for request: APIRequest) -> String {
        let isFromBotRun = request.http.headers.contains { $0.name.canonicalName == BotRun.header }
        return isFromBotRun ? BotRun.gatewayURL(insteadOf: services.gatewayURL) : services.gatewayURL
    }
}
