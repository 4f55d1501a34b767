import FluxCluster
import FluxCore
import FluxStore

extension OutboxEntry {
    /// An entry for the actor whose stream has this key.
    init(id: Snowflake, for target: StreamKey, _ notice: some WireCodable, at now: Timestamp) {
        var writer = WireWriter()
        notice.encode(to: &writer)
        self.init(
            id: id, targetKind: target.kind.rawValue, targetKey: target.id, createdAt: now, payload: writer.bytes)
    }

    /// Whose actor it is for; nil for an unknown kind.
    package var target: StreamKey? {
        StreamKey.Kind(rawValue: targetKind).map { StreamKey(kind: $0, id: targetKey) }
    }
}

extension RealtimeServices {
    /// How many targets of hints look into the outbox at a time.
    private static let hintWidth = 32

    func pendingNotices(for key: StreamKey) async throws(StoreError) -> [OutboxEntry] {
        switch key.kind {
        case .guild: try await outbox.pending(for: key.id, kind: key.kind.rawValue)
        case .user: try await userOutboxes.value(of: key.id) ?? []
        }
    }

    /// Tells actors that something waits for them in the outbox. Returns when each has looked, or could not be reached: then
    /// it looks when it is activated or the outbox is swept.
    func hint(_ targets: [StreamKey]) async {
        await withTaskGroup(of: Void.self) { group in
            for (number, target) in targets.enumerated() {
                if number >= Self.hintWidth { await group.next() }
                group.addTask { await self.hint(target) }
            }
        }
    }

    /// Gives the hints without waiting for them, because a target may be waiting for the caller.
    func hintLater(_ targets: [StreamKey]) { Task.detached { await self.hint(targets) } }

    /// Those of a guild's members whose actors are in memory, or may be. It loads none.
    func loadedUsers(among userIDs: [UserID], of guildID: GuildID) async -> Set<UserID> {
        let question = GuildPresenceRequest(guildID: guildID)
        return await withTaskGroup(of: UserID?.self) { group in
            for id in userIDs {
                group.addTask {
                    do {
                        _ = try await self.system.invoke(UserCalls.presenceInGuild, on: .user(id), question)
                        return id
                    } catch CallError.noSuchActor { return nil } catch { return id }
                }
            }
            var loaded: Set<UserID> = []
            for await case let id? in group { loaded.insert(id) }
            return loaded
        }
    }

    private func hint(_ target: StreamKey) async {
        do {
            switch target.kind {
            case .guild: _ = try await system.invoke(GuildCalls.outbox, on: .guild(target.id), Nothing())
            case .user: _ = try await system.invoke(UserCalls.outbox, on: .user(target.id), Nothing())
            }
        } catch {
            logger.debug("\(target.kind) \(target.id) could not be told of what waits for it: \(error)")
        }
    }
}
