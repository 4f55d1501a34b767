import FluxCore
import FluxOutgoing

/// Asks a server for its name before a browser goes there, so that a typing mistake gets a message instead of a stranger's page.
extension HomeSignIn {
    func findHome(in body: JSON) async throws -> OtherServer {
        guard policy().isEnabled else { throw APIError.homeRefused }
        guard let typed = OtherServer(typed: try FormReader.only("home", of: body), from: system.origin) else {
            throw APIError.form(
                ["home"], code: "HOME_INVALID", message: "Must be another server's address, such as chat.example.org.")
        }
        return try await verify(typed, followsRedirects: true)
    }

    func verify(_ home: OtherServer, followsRedirects: Bool = false) async throws -> OtherServer {
        guard policy().admits(home.origin) else { throw APIError.homeRefused }
        let name = try await ask(home, "/auth/methods")?["origin"]?.stringValue
        guard let named = name.flatMap({ OtherServer(named: $0, from: system.origin) }) else {
            guard followsRedirects, let target = await redirect(of: home) else { throw APIError.homeFailed }
            return try await verify(target)
        }
        guard named.origin == home.origin else {
            throw APIError.form(["home"], code: "HOME_MISNAMED", message: "That server's address is \(named.origin).")
        }
        return home
    }

    /// Nil for a response other than 200 in JSON.
    /// The reason of a failure stays in the log, because it would tell a stranger what lies behind this server's firewall.
    func ask(_ home: OtherServer, _ path: String, _ body: JSON? = nil) async throws(APIError) -> JSON? {
        do { return try await home.call(path, body, over: http) } catch {
            system.logger.info("a home server failed: \(error)", metadata: ["home": "\(home.origin)"])
            throw .homeFailed
        }
    }

    private func redirect(of server: OtherServer) async -> OtherServer? {
        guard let address = WebAddress(server.origin + "/api/v10/auth/methods"),
            let page = try? await http.download(address, timeLimit: .seconds(10), limit: { _ in .prefix(0) })
        else { return nil }
        return OtherServer(named: page.address.origin, from: system.origin)
    }
}
