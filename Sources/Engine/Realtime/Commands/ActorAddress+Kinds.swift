import FluxCluster
import FluxCore

extension ActorKind {
    static let guild = ActorKind(rawValue: 1)
    static let channel = ActorKind(rawValue: 2)
    static let user = ActorKind(rawValue: 3)
    static let session = ActorKind(rawValue: 4)
    static let budget = ActorKind(rawValue: 5)
}

extension ActorAddress {
    static func guild(_ id: GuildID) -> ActorAddress { ActorAddress(kind: .guild, key: id) }
    static func user(_ id: UserID) -> ActorAddress { ActorAddress(kind: .user, key: id) }
    static func budget(of id: UserID) -> ActorAddress { ActorAddress(kind: .budget, key: id) }

    /// A session's address is its id, with the node where it lives now in place of its first one. The slot only names its loop.
    init(session key: SessionKey, on nodeID: UInt16, loop index: Int, of mesh: LoopMesh) {
        let slot = (0..<UInt16(Slot.count)).lazy.compactMap(Slot.init(rawValue:)).first { mesh.index(of: $0) == index }
        precondition(slot != nil, "every loop has slots as long as there are fewer loops than slots")
        let here = SessionKey(nodeID: nodeID, random: key.rawValue)
        self.init(kind: .session, key: here.rawValue, slot: slot ?? Slot(of: Snowflake(0)))
    }
}
