import FluxCommands
import FluxCore

/// Checks the members for whom a plugin wants to post.
extension GuildState {
    /// Throws the first refusal. Like a title, a text that a rule blocks causes no alert or timeout: the member did not send it.
    mutating func screenSpeakers(in channelID: ChannelID?, _ request: GuildRequest) throws(APIError) -> GuildPlan {
        let isLockedDown = autoMod.safety.lockdownFrom != nil
        let (rules, text) = (autoMod, request.body["text"]?.stringValue ?? "")
        for userID in request.body.elements("user_ids").compactMap(\.snowflakeValue) {
            // Somebody who has left can get a goodbye, unless they are banned or timed out.
            let kind: AuthorKind? = isMember(userID) ? nil : .bridged
            let refusal = silence(of: userID, as: kind, at: request.now)
            if let refusal, refusal != .verificationTooHigh { throw refusal }
            // Leaving must not be a way around the lockdown.
            if isLockedDown, !isMember(userID) || isLockedOut(userID) { throw .lockedDown }
            guard let channelID, !text.isEmpty else { continue }
            do { try rules.screen(title: text, by: userID, in: channelID, at: request.now, &self) } catch {
                throw .blocked(nil)
            }
            // The verification level holds back only a member's own text, so a welcome need not wait.
            if let refusal { throw refusal }
        }
        return .object { $0.field("lockdown", isLockedDown) }
    }
}
