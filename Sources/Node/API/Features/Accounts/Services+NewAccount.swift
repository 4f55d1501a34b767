import FluxCommands
import FluxCore
import Logging

extension Services {
    /// Joins the guild that a new account was invited to. The account stands in any case, and the invite can be used again.
    func accept(invite code: String, byNew userID: UserID, logger: Logger) async {
        do {
            guard let guild = try await directory.guild(ofInvite: code) else { throw APIError.unknownInvite }
            let command = GuildCommand(
                caller: Caller(userID: userID, isBot: false), idempotencyKey: .random(in: 1 ... .max),
                operation: .acceptInvite(code: code))
            _ = try await owners.perform(command, on: guild)
        } catch {
            logger.info("the invite of a new account was refused", metadata: ["error": "\(error)"])
        }
    }
}
