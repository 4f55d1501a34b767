import FluxCore

/// Where the gateway is and how large files may be (protocol 5.7).
struct ServerFeature {
    let services: Services

    func register(in routes: RouteTable) {
        let url = services.gatewayURL
        routes.add(.get, "/gateway", access: .anyone) { _ in
            let uploads = services.multipart()
            let limits: JSON = [
                "attachment_size": JSON(uploads.fileBytes), "attachments": JSON(uploads.files),
                "message_length": JSON(services.messageLength()),
            ]
            return .json(["url": .string(url), "limits": limits])
        }
        routes.add(.get, "/gateway/bot", access: .bot) { _ in
            // The starts of sessions are paced by the gateway itself, so the budget is never used up. hikari needs all keys.
            .json([
                "url": .string(url), "shards": 1,
                "session_start_limit": [
                    "total": 1_000, "remaining": 1_000, "reset_after": 0, "max_concurrency": 16,
                ],
            ])
        }
    }
}
