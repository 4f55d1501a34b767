import FluxConfiguration
import FluxSecurity
import FluxStore
import Foundation

/// Finds the database that the node used before a restore. It may be damaged or gone, which must not stop the restore.
struct ReplacedDatabase {
    let installation: Installation
    let directory: DataDirectory
    let identity: MemberIdentity?
    let givenURL: String?
    let advise: ([String]) -> Void

    /// Opens it for the time of `work`, which also gets the node's private server if that starts.
    /// - Parameter neighbour: the operator's own database that is being restored, and its URL.
    func open(beside neighbour: (Database, url: String)?, _ work: (Database?, PrivatePostgres?) async throws -> Void)
        async throws
    {
        var url = givenURL
        if url == nil, let neighbour { url = try await lastUsed(among: neighbour.0.siblingURLs(of: neighbour.url)) }
        guard neighbour == nil || url == nil, let server = try await startPrivateServer() else {
            return try await open(url) { try await work($0, nil) }
        }
        try await server.whileRunning { server in try await open(url ?? server.url) { try await work($0, server) } }
    }

    private func startPrivateServer() async throws -> PrivatePostgres? {
        guard try ServerDirectory(below: directory.path).version != nil else { return nil }
        installation.progress("Starting the replaced Postgres")
        do {
            return try await PrivatePostgres.start(
                installation.configuration.privatePostgres(in: directory), logger: installation.logger)
        } catch {
            advise(["The replaced Postgres does not start: \(error)"])
            return nil
        }
    }

    /// Other databases of the same cluster are earlier states or trial copies. Each has another history.
    private func lastUsed(among urls: [String]) async throws -> String? {
        guard let identity, let seen = try? HistoryFile(in: directory.path, of: identity).read()?.seen.version else {
            return nil
        }
        for url in urls {
            let isUsed = try? await installation.withDatabase(at: url) { database in
                guard try await DatabaseInfo(database).cluster == identity.cluster.bytes else { return false }
                return try await ServerCheck(database).version() == seen
            }
            guard isUsed == true else { continue }
            advise(["The replaced database is \(try ConnectionString(url)). Drop it when you no longer need it."])
            return url
        }
        return nil
    }

    private func open(_ url: String?, _ work: (Database?) async throws -> Void) async throws {
        guard let url else { return try await work(nil) }
        let database = try Database(configuration: .command(url: url), logger: installation.logger)
        try await withCleanup {
            // One that the operator has named must be there.
            if url == givenURL { try await database.connect() }
            try await work(database)
        } cleanup: {
            await database.close()
        }
    }
}
