import FluxCore
import FluxStore

extension UserState {
    /// A person's private note about another (protocol 5.2).
    func showNote(about peerID: UserID) throws(APIError) -> UserPlan {
        guard let note = self[.notes][peerID] else { throw .unknownUser }
        let text = String(decoding: note, as: UTF8.self)
        return UserPlan(
            reply: .ok { $0.json(["user_id": JSON(userID), "note_user_id": JSON(peerID), "note": .string(text)]) })
    }
}
