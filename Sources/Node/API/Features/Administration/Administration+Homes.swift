import FluxCore
import FluxOutgoing
import FluxStore

extension Administration {
    @RouteBuilder var homeRoutes: [Route] {
        admin(
            .get, "/admin/homes", "List home servers",
            response: ["homes": .list(["origin": .text, "accounts": .integer, "dependent_accounts": .integer])],
            notes: "It lists up to 1,000. `dependent_accounts` have no password or passkey."
        ) { _ in ["homes": .array(try await Homes(system.database).list())] }
        admin(
            .post, "/admin/homes/rename", "Change a home server's address",
            body: ["from": .string(1, 2048), "to": .string(1, 2048)],
            response: ["renamed": .integer, "skipped": .list(.text)],
            notes: "`skipped` has the usernames of the accounts that were left as they were."
        ) { try await renameHome($0) }
    }

    private func renameHome(_ request: APIRequest) async throws -> JSON {
        var form = FormReader(try await request.json())
        let origins = ["from", "to"].map { field in
            form.required(field) { text, complain in
                // The former origin may be from before this server had TLS.
                let former = field == "from" ? WebAddress(text)?.origin : nil
                let origin = former ?? OtherServer(named: text, from: system.origin)?.origin
                if origin == nil {
                    complain("HOME_INVALID", "Must be another server's address, such as chat.example.org.")
                }
                return origin ?? ""
            }
        }
        try form.check()
        guard origins[0] != origins[1] else { throw APIError.notAdministrable("Both addresses are the same.") }
        let (renamed, skipped) = try await Homes(system.database).rename(origins[0], to: origins[1])
        _ = try await boundedMap(renamed, concurrency: 16) { await services.announceRemotes(to: $0) }
        return ["renamed": JSON(renamed.count), "skipped": .array(skipped.map(JSON.string))]
    }
}
