import FluxCommands
import FluxCore

extension GuildHome {
    /// Refuses a new or edited message that a thread's lock, a limit or a rule forbids. The rules' other actions follow.
    func screen(_ message: Message, isNew: Bool) throws(APIError) {
        try state?.checkLock(of: message.channelID, for: message.authorID)
        guard state?.autoMod.screensMessages == true, let verdict = state?.screen(message, isNew: isNew, at: .now())
        else {
            return
        }
        // The limits of an embed, since the alert shows these.
        func cut(_ text: String, to length: Int) -> String {
            String(String.UnicodeScalarView(text.unicodeScalars.prefix(length)))
        }
        for (rule, match) in verdict.hits {
            let hit = JSON.written { writer in
                writer.beginObject()
                writer.field("guild_id", guildID)
                writer.field("rule_id", rule.id)
                writer.field("rule_trigger_type", rule.trigger.rawValue)
                writer.field("user_id", message.authorID)
                writer.field("channel_id", message.channelID)
                if verdict.refusal == nil { writer.field("message_id", message.id) }
                writer.field("content", cut(message.screenedText, to: 4_096))
                writer.field("matched_keyword", match.keyword)
                writer.field("matched_content", match.content.map { cut($0, to: 1_024) })
                writer.endObject()
            }
            followUp(.safety(.enforce, rule: rule.id), by: Caller(userID: message.authorID, isBot: false), body: hit)
        }
        if let refusal = verdict.refusal { throw refusal }
    }

    /// Whether the message or its author would be refused. No action follows: it is a preview, or was written elsewhere.
    func blocks(_ message: Message) -> Bool {
        guard let kind = state?.authorKind(of: message),
            state?.silence(of: message.authorID, as: kind, at: .now()) == nil
        else { return true }
        return state?.autoMod.screensMessages == true && state?.screen(message, isNew: false, at: .now()).refusal != nil
    }
}
