import FluxCore
import FluxSecurity
import FluxStore

/// Makes the one-time link of somebody whom Discord has named.
package struct ProofLinks: Sendable {
    /// Invites never begin so.
    static let prefix = "p_"
    /// The slash command on Discord that the bot answers with one.
    package static let command = "flux"

    static let banned = refusal("This Discord account is banned from the community.")

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Returns its code. Throws 403 with the reason why this person gets none.
    package func issue(for id: UserID, in guild: GuildID) async throws -> String {
        guard let author = try await ImportedAuthors(of: guild, in: database).find(id), author.user.isPlaceholder else {
            throw Self.refusal("This Discord account was not in the community when it moved. Ask for an invite.")
        }
        guard !author.isBanned else { throw Self.banned }
        // A claim that a failure has left without its rights can be finished.
        guard author.claim.map({ $0.time != nil && $0.granted == nil }) ?? true else {
            throw Self.refusal(
                "This Discord account has been claimed already. If that was not you, ask an administrator to undo it.")
        }
        let code = Self.prefix + SecureRandom.text(byteCount: 24)
        try await Proofs(database).put(Self.digest(code), for: id, in: guild)
        return code
    }

    private static func refusal(_ message: String) -> APIError {
        APIError(status: 403, code: 910_042, message: message)
    }

    static func digest(_ code: String) -> [UInt8] { Digest.sha256(Array(code.utf8)) }
}
