import FluxCore

/// The presences of a user's friends, as the user's sessions were shown them. A value without I/O.
struct FriendPresences {
    /// Those who are offline are missing.
    private(set) var online: [UserID: Presence] = [:]
    /// Whether the friends have been asked, by this owner or the one that handed the user over. From then on they report changes.
    var isLearned = false
    /// Who was asked and has neither answered nor reported since. A report is newer than an answer that is on its way.
    var awaited: Set<UserID> = []
    /// Those of whom an earlier owner may have shown anything.
    var uncertain: Set<UserID> = []

    /// Takes in a report or an answer. - Returns: whether the sessions have to be told.
    @discardableResult
    mutating func update(_ presence: Presence) -> Bool {
        let (id, shown) = (presence.userID, presence.status == .offline ? nil : presence)
        awaited.remove(id)
        // An emptied set keeps its memory.
        if awaited.isEmpty { awaited = [] }
        defer { online[id] = shown }
        return uncertain.remove(id) != nil || online[id] != shown
    }

    /// The friendship has ended.
    mutating func forget(_ id: UserID) { update(.offline(id)) }
}
