import FluxCore
import FluxSecurity
import FluxStore
import Logging

extension Administration {
    /// Seconds, up to ten years.
    static let durations = 1...(3_650 * 86_400)

    func addServer(_ add: Add) {
        add(.get, "/statistics") { _ in try await ServerOverview(system.database).statistics() }
        add(.get, "/settings") { _ in try await settings.list() }
        add(.post, "/settings") { request in
            var reader = BodyReader(try await request.json())
            let key = reader.require("key", reader.string("key", length: 1...100)) ?? ""
            let value = reader.require("value", reader.string("value", length: 1...100)) ?? ""
            try reader.finish()
            return try await settings.change(key, to: value)
        }
        addOrder(.announcement, at: "/announcement", usualSeconds: nil, add) { $0.name("text", 1...1_000) }
        // A forgotten `debug` would fill the disk, so a level ends by itself.
        addOrder(.logLevel, at: "/log-level", usualSeconds: 3_600, add) { reader in
            (reader.word("text") as BodyField<Logger.Level>).map(\.rawValue)
        }
        add(.get, "/address-bans") { _ in ["bans": .array(try await orders.store.bans())] }
        add(.post, "/address-bans") { try await ban($0) }
        add(.delete, "/address-bans") { request in
            guard try await orders.store.unban(Self.network(request.query["address"] ?? "")) else {
                throw APIError.unknownBan
            }
            try await orders.refresh()
            return ["deleted": true]
        }
    }

    private func addOrder(
        _ name: AdminState.Name, at path: String, usualSeconds: Int?, _ add: Add,
        readText: @escaping @Sendable (inout BodyReader) -> BodyField<String>
    ) {
        @Sendable func current() async throws -> JSON {
            try await orders.refresh()
            return [name.rawValue: orders[name] ?? .null]
        }
        add(.get, path) { _ in try await current() }
        add(.put, path) { request in
            var reader = BodyReader(try await request.json())
            let text = reader.require("text", readText(&reader)) ?? ""
            let seconds = reader.integer("seconds", in: Self.durations).value ?? usualSeconds
            try reader.finish()
            try await orders.store.give(name, id: services.owners.mintID(), text: text, seconds: seconds)
            return try await current()
        }
        add(.delete, path) { _ in
            try await orders.store.withdraw(name)
            return try await current()
        }
    }

    private func ban(_ request: APIRequest) async throws -> JSON {
        var reader = BodyReader(try await request.json())
        let text = reader.require("address", reader.name("address", 1...100)) ?? ""
        let reason = reader.string("reason", length: 0...512).value ?? ""
        let seconds = reader.integer("seconds", in: Self.durations).value
        try reader.finish()
        let network = try Self.network(text)
        // Behind a local proxy that is not in `trusted_proxies`, everybody comes from loopback.
        let spared = [request.context.clientAddress, ClientAddress("127.0.0.1"), ClientAddress("::1")].compactMap(
            \.self)
        guard let range = AddressRanges([network]), !spared.contains(where: range.contains) else {
            throw APIError.notAdministrable("This would ban your own address or the server's.")
        }
        guard let ban = try await orders.store.ban(network, reason: reason, seconds: seconds) else {
            throw APIError.notAdministrable("There are \(AdminState.banLimit) bans already. Lift some first.")
        }
        try await orders.refresh()
        return ban
    }

    /// An address or network in a form that Postgres reads. An IPv6 address stands for its /64, which one customer has whole.
    private static func network(_ text: String) throws(APIError) -> String {
        let parts = text.split(separator: "/")
        guard AddressRanges([text]) != nil, let address = parts.first.flatMap({ ClientAddress($0) }) else {
            throw .form(
                ["address"], code: "BASE_TYPE_INVALID",
                message: "Must be an IP address, or a network such as 192.0.2.0/24.")
        }
        return "\(address)/\(parts.dropFirst().first.flatMap { Int($0) } ?? address.limitingPrefix.count * 8)"
    }
}
