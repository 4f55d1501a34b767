import FluxCommands
import FluxCore
import FluxOutgoing
import FluxSecurity
import FluxStore

/// The push subscription of the calling login, for browsers and UnifiedPush apps alike (docs/api/push.md).
public struct PushFeature: Feature {
    public let tag = "Accounts"
    private let client: WebPushClient
    private let reader: PushReader
    private let pending: PendingPushes
    private let sender: PushSender
    private let rings: RingSender
    private let tasks = PushTasks()

    public init(services: Services, queue: PushQueue, client: WebPushClient, publicOrigin: String) {
        reader = PushReader(services: services, database: client.subscriptions.database)
        self.client = client
        pending = PendingPushes(reader.database)
        sender = PushSender(pending, delivery: PushDelivery(client: client, reader: reader, origin: publicOrigin))
        queue.onRing { [changes = reader.database.changes] in changes.signal() }
        rings = RingSender(queue, client: client, services: services)
    }

    public var jobs: [Job] {
        [
            Job("push.plan", every: .milliseconds(500)) { try await sender.plan(start: tasks.start) }
                .onChange(in: reader.database, routineToo: true) {
                    try await sender.isBusy ? .now() : NextDue.pushes.read(in: reader.database)
                },
            Job("push.ring", every: .milliseconds(500)) { try await rings.plan(start: tasks.start) }
                .onChange(in: reader.database) { await rings.isBusy ? .now() : nil },
            Job("push.maintain", every: .seconds(3_600)) { try await pending.maintain() },
            Job("push.send") {
                // Prometheus misses the first growth of a series that did not begin at 0.
                WebPushClient.count("sent", 0)
                await tasks.run()
                try await sender.stop()
            },
        ]
    }

    public var routes: [Route] {
        let subscriptions = client.subscriptions
        Route(
            .get, "/users/@me/push", "Get the push subscription", access: .person,
            query: ["badge_without?": .id],
            response: ["public_key": .text, "endpoint": .nullable(.text), "app_badge?": .integer],
            notes: """
                `public_key` is the VAPID key (RFC 8292). With `badge_without`, `app_badge` counts all other channels.
                """
        ) { request in
            let endpoint = try await subscriptions.find(of: login(request))?.endpoint
            let key = Base64URL.encode(try await client.key().point)
            let state: JSON = ["public_key": .string(key), "endpoint": endpoint.map(JSON.string) ?? .null]
            guard let read = try request.query.snowflake("badge_without") else { return .json(state) }
            let badge = try await reader.badge(of: request.caller.userID, without: read)
            return .json(state.overlaid(with: ["app_badge": JSON(badge)]))
        }
        Route(
            .put, "/users/@me/push", "Subscribe to push messages", access: .person,
            body: ["endpoint": .link, "keys": ["p256dh": .text, "auth": .text]],
            notes: """
                The endpoint has at most 2,048 bytes. A UnifiedPush app sends its distributor's endpoint and its own
                keys.
                """
        ) { request in
            try await subscriptions.set(PushSubscription(request.json()), of: login(request), request.caller.userID)
            return .noContent
        }
        Route(.delete, "/users/@me/push", "End the push subscription", access: .person) { request in
            try await subscriptions.remove(of: login(request))
            return .noContent
        }
        // It makes the server call out, so it has a strict limit.
        Route(
            .post, "/users/@me/push/test", "Send a test push message", access: .person, limit: .friendRequest,
            notes: """
                It pushes `{"type": "test"}`. A failure gets 50035 with the reason.
                """
        ) { request in
            guard let device = try await subscriptions.find(of: login(request)) else { throw APIError.notFound }
            switch try await client.send(["type": "test"], topic: "test", to: device, of: login(request)) {
            case .sent: return .noContent
            case .refused(let reason), .failed(let reason, _):
                throw APIError.form(["endpoint"], code: "PUSH_FAILED", message: reason)
            case .gone, .unwanted, .held: throw APIError.notFound
            }
        }
    }

    private func login(_ request: APIRequest) throws(APIError) -> LoginID {
        guard let login = try request.caller.loginID else { throw .onlyPeople }
        return login
    }
}

extension PushSubscription {
    /// Reads a browser's `PushSubscription.toJSON()`. The keys are required, so that no text leaves in the clear.
    init(_ body: JSON) throws(APIError) {
        var reader = BodyReader(body)
        let endpoint = reader.require("endpoint", reader.string("endpoint", length: 1...2_048))
        if let endpoint, WebAddress(endpoint) == nil || endpoint.utf8.count > 2_048 {
            reader.refuse("endpoint", code: "URL_TYPE_INVALID_URL", message: "Not a well formed URL.")
        }
        func key(_ name: String, _ wanted: String, _ isValid: ([UInt8]) -> Bool) -> [UInt8] {
            // Cut in bytes, because one character can be long.
            let start = (body["keys"]?[name]?.stringValue ?? "").utf8.prefix(100)
            // Libraries write either alphabet of base64, with or without padding.
            let text = String(decoding: start, as: UTF8.self).prefix { $0 != "=" }
            let bytes = Base64URL.decode(text.replacing("+", with: "-").replacing("/", with: "_")) ?? []
            if !isValid(bytes) {
                reader.errors.add(["keys", name], code: "BASE_TYPE_INVALID", message: "Must be \(wanted), in base64.")
            }
            return bytes
        }
        let point = key("p256dh", "an uncompressed point on P-256") { (try? P256PublicKey(point: $0)) != nil }
        let secret = key("auth", "16 bytes") { $0.count == 16 }
        try reader.finish()
        self.init(endpoint: endpoint ?? "", publicKey: point, authSecret: secret)
    }
}
