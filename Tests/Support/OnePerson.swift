import FluxCore
import FluxStore

// A node reads these for many people at once.

extension ReadStates {
    public func list(of userID: UserID) async throws(StoreError) -> [StoredReadState] {
        try await list(of: [userID])[userID] ?? []
    }
}
