import FluxCluster
import FluxCommands
import FluxCore

/// Replaces a changed or deleted account in the caches of every node. A node that misses the event reads the account again within a minute.
extension RealtimeServices {
    private static let accountDeleted = ClusterEvent(number: 25)
    private static let accountChanged = ClusterEvent(number: 27)

    /// Before the system starts.
    func registerChangedAccounts() {
        system.register(event: Self.accountChanged) { [weak self] peer, reader in
            guard let self else { return }
            guard let id = try? reader.value(UserID.self) else {
                return logger.error("a changed account from node \(peer) cannot be read")
            }
            Task { if let user = try? await self.users.reload(id) { self.replaceInConversations(user) } }
        }
        system.register(event: Self.accountDeleted) { [weak self] peer, reader in
            do throws(WireError) {
                let id: UserID = try reader.value()
                let name: String = try reader.value()
                self?.replaceCached(User(id: id, username: name))
            } catch {
                self?.logger.error("a deleted account from node \(peer) cannot be read: \(error)")
            }
        }
    }

    /// - Parameter user: as it has been committed.
    func announceChanged(_ user: User) {
        replaceCached(user)
        for peer in peers { system.send(event: Self.accountChanged, to: peer, over: .control) { $0.value(user.id) } }
    }

    /// - Parameter user: what is left of the account.
    func announceDeleted(_ user: User) {
        replaceCached(user)
        for peer in peers {
            system.send(event: Self.accountDeleted, to: peer, over: .control) { writer in
                writer.value(user.id)
                writer.value(user.username)
            }
        }
    }

    private func replaceCached(_ user: User) {
        users.remember([user])
        replaceInConversations(user)
    }

    private func replaceInConversations(_ user: User) {
        for index in 0..<mesh.count {
            run(on: index) { loop in
                for conversation in loop.directs.values { conversation.replace(user) }
                for clear in loop.readCaches.expire(at: .max) { clear() }
            }
        }
    }
}
