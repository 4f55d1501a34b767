import FluxCore
import FluxSecurity
import FluxStore
import Logging

extension Administration {
    /// Seconds, up to ten years.
    static let durations = 1...(3_650 * 86_400)

    @RouteBuilder var serverRoutes: [Route] {
        admin(
            .get, "/admin/statistics", "Get statistics", response: .map(.integer),
            notes: "Above a million, the number of messages is an estimate."
        ) { _ in
            try await ServerOverview(system.database).statistics()
        }
        admin(
            .get, "/admin/status", "Get the version and the last backup",
            response: [
                "version": .text, "last_backup_at": .nullable(.time),
                "unreached_media_port": .nullable(["addresses": .text, "at": .time]),
            ], notes: "`version` is that of the answering node."
        ) { _ in
            let begun: JSON = try await lastBackup().map { .string($0.iso8601) } ?? .null
            return [
                "version": .string(FluxVersion.text), "last_backup_at": begun,
                "unreached_media_port": try await unreachedMediaPort(),
            ]
        }
        admin(.get, "/admin/settings", "List server settings", response: .object) { _ in try await settings.list() }
        admin(
            .post, "/admin/settings", "Change a server setting",
            body: ["key": .string(1, 100), "value": .string(0, 4000)], response: .object
        ) { request in
            var reader = BodyReader(try await request.json())
            let key = reader.require("key", reader.string("key", length: 1...100)) ?? ""
            let value = reader.require("value", reader.string("value", length: 0...4_000)) ?? ""
            try reader.finish()
            return try await settings.change(key, to: value)
        }
        let announcement: Schema = ["announcement": .standingOrder]
        admin(.get, "/admin/announcement", "Get the announcement", response: announcement) { _ in
            try await current(.announcement)
        }
        admin(
            .put, "/admin/announcement", "Set the announcement",
            body: ["text": .string(1, 1000), "seconds?": .seconds], response: announcement
        ) { request in
            try await give(.announcement, usualSeconds: nil, request) { $0.name("text", 1...1_000) }
        }
        admin(.delete, "/admin/announcement", "Withdraw the announcement", response: announcement) { _ in
            try await withdraw(.announcement)
        }
        let logLevel: Schema = ["log_level": .standingOrder]
        admin(.get, "/admin/log-level", "Get the log level", response: logLevel) { _ in try await current(.logLevel) }
        admin(
            .put, "/admin/log-level", "Set the log level",
            body: [
                "text": .choice("trace", "debug", "info", "notice", "warning", "error", "critical"),
                "seconds?": .seconds,
            ], response: logLevel
        ) { request in
            // A forgotten `debug` would fill the disk, so a level ends by itself.
            try await give(.logLevel, usualSeconds: 3_600, request) {
                ($0.word("text") as BodyField<Logger.Level>).map(\.rawValue)
            }
        }
        admin(.delete, "/admin/log-level", "Restore the log level", response: logLevel) { _ in
            try await withdraw(.logLevel)
        }
        admin(.get, "/admin/address-bans", "List address bans", response: ["bans": .list(.addressBan)]) { _ in
            ["bans": .array(try await adminState.store.bans())]
        }
        admin(
            .post, "/admin/address-bans", "Ban an address",
            body: ["address": .string(1, 100), "reason?": .string(0, 512), "seconds?": .seconds], response: .addressBan
        ) { try await ban($0) }
        admin(
            .delete, "/admin/address-bans", "Lift an address ban", query: ["address": .text], response: .deleted
        ) { request in
            guard try await adminState.store.unban(Self.network(request.query["address"] ?? "")) else {
                throw APIError.unknownBan
            }
            try await adminState.refresh()
            return ["deleted": true]
        }
    }

    private func unreachedMediaPort() async throws -> JSON {
        guard let entry = try await adminState.store.current()[.unreachedMediaPort],
            let id = entry["id"]?.snowflakeValue
        else { return .null }
        return ["addresses": entry["text"] ?? "", "at": .string(id.timestamp.iso8601)]
    }

    private func current(_ name: AdminState.Name) async throws -> JSON {
        try await adminState.refresh()
        return [name.rawValue: adminState[name] ?? .null]
    }

    private func give(
        _ name: AdminState.Name, usualSeconds: Int?, _ request: APIRequest,
        readText: (inout BodyReader) -> BodyField<String>
    ) async throws -> JSON {
        var reader = BodyReader(try await request.json())
        let text = reader.require("text", readText(&reader)) ?? ""
        let seconds = reader.integer("seconds", in: Self.durations).value ?? usualSeconds
        try reader.finish()
        try await adminState.store.give(name, id: services.owners.mintID(), text: text, seconds: seconds)
        return try await current(name)
    }

    private func withdraw(_ name: AdminState.Name) async throws -> JSON {
        try await adminState.store.withdraw(name)
        return try await current(name)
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
        guard let ban = try await adminState.store.ban(network, reason: reason, seconds: seconds) else {
            throw APIError.notAdministrable("There are \(AdminState.banLimit) bans already. Remove some first.")
        }
        try await adminState.refresh()
        return ban
    }

    /// An address or network in a form that Postgres reads. An IPv6 address stands for its /64, which one customer has whole.
    static func network(_ text: String) throws(APIError) -> String {
        let parts = text.split(separator: "/")
        guard AddressRanges([text]) != nil, let address = parts.first.flatMap({ ClientAddress($0) }) else {
            throw .form(
                ["address"], code: "BASE_TYPE_INVALID",
                message: "Must be an IP address, or a network such as 192.0.2.0/24.")
        }
        return "\(address)/\(parts.dropFirst().first.flatMap { Int($0) } ?? address.limitingPrefix.count * 8)"
    }
}
