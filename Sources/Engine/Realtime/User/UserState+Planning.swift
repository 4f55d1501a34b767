import FluxCommands
import FluxCore
import FluxStore

extension UserState {
    /// Decides a command: what changes, and what the caller is answered. Changes nothing.
    package func plan(_ command: UserCommand, _ planning: UserPlanning) throws(APIError) -> UserPlan {
        guard !isBot else { throw .onlyPeople }
        switch command.operation {
        case .listRelationships: return try listRelationships(planning)
        case .requestFriend(let id): return try ask(id, planning)
        case .setRelationship(let id): return try setRelationship(with: id, command.body, planning)
        case .removeRelationship(let id): return try removeRelationship(with: id, planning)
        case .updateRelationship(let id): return try rename(id, command.body, planning)

        case .acknowledge(let channelID, let messageID):
            return try acknowledge(messageID, in: channelID, command.body, planning)
        case .acknowledgeMany: return try acknowledgeMany(command.body, planning)
        case .receipts(let id): return try listReceipts(in: id, planning)

        case .settings: return UserPlan(reply: .ok { $0.json(settings.shown(locale: locale)) })
        case .updateSettings: return try updateSettings(command.body, planning)
        case .updateGuildSettings(let id): return try updateGuildSettings(of: id, command.body, planning)
        case .note(let id): return try showNote(about: id)
        case .setNote(let id): return try setEntry(id, in: .notes, command.body, planning)
        case .setEntry(PersonalTable.drafts.rawValue, let id): return try setDraft(in: id, command.body)
        case .setEntry(let number, let id):
            guard let table = PersonalTable(rawValue: number) else { throw .notCommitted }
            return try setEntry(id, in: table, command.body, planning)

        case .savedMessages: return listSavedMessages()
        case .saveMessage(let channelID, let messageID): return try saveMessage(messageID, in: channelID, planning)
        case .unsaveMessage(let id): return unsaveMessage(id)
        case .dismissMention(let id): return dismissMention(id, planning)
        case .reminder(let operation): return try plan(operation, command.body, planning)
        case .expectDirectMessage(let id, let senderID): return try expectDirectMessage(id, from: senderID, planning)
        case .acceptMessageRequest(let id): return try acceptMessageRequest(id, command.body)

        case .get, .updateProfile, .delete, .listDirectMessages, .openDirectMessage, .closeDirectMessage, .publish,
            .reach, .secondFactorChanged:
            throw .notFound
        }
    }
}
