import FluxCore

/// Applies durable changes of threads and returns their events.
extension GuildState {
    mutating func create(thread: Channel) -> [GuildEvent] {
        threads.insert(thread)
        let created = GuildEvent(.threadCreate, audience: audience(of: thread.id)) {
            thread.write(to: &$0, isNew: true)
        }
        return [created, membersEvent(of: thread, added: presentMembers(of: thread))]
    }

    mutating func update(thread changed: Channel) -> [GuildEvent] {
        let wasActive = threads.active.contains(changed.id)
        threads.update(changed)
        guard let thread = threads[changed.id] else { return [] }
        let updated = GuildEvent(.threadUpdate, audience: audience(of: thread.id)) { thread.write(to: &$0) }
        guard !wasActive, threads.active.contains(thread.id) else { return [updated] }
        // Clients forget archived threads, and with them who had joined.
        return [updated]
            + presentMembers(of: thread).map { userID in
                GuildEvent(.threadMemberUpdate, audience: .users([userID])) { writer in
                    writer.beginObject()
                    thread.writeThreadMember(userID, to: &writer)
                    writer.field("guild_id", guild.id)
                    writer.endObject()
                }
            }
    }

    mutating func delete(thread id: ChannelID) -> [GuildEvent] {
        guard let thread = threads[id] else { return [] }
        let audience = audience(of: id)
        if thread.post != nil, let forumID = thread.parentID { noteTail(.messageDelete, of: id, in: forumID) }
        forget(thread: id)
        return [goneEvent(thread, for: audience)]
    }

    /// Takes in a thread from Postgres, without what has left the guild while it was read.
    mutating func load(thread stored: Channel) {
        guard let parent = stored.parentID.flatMap({ channels[$0] }) else { return }
        var thread = parent.forum.map(stored.keepingTags) ?? stored
        thread.thread?.members = stored.thread?.members.filter { isMember($0.key) } ?? [:]
        threads.insert(thread)
    }

    mutating func forget(thread id: ChannelID) {
        threads.remove(id)
        newestMentions[id] = nil
        deletedTails.remove(id)
    }

    mutating func join(thread id: ChannelID, _ users: [UserID], at moment: Timestamp) -> [GuildEvent] {
        for userID in users { threads.join(id, userID, at: moment) }
        guard let thread = threads[id] else { return [] }
        // Clients hold active threads only.
        let welcomes = (threads.active.contains(id) ? users : []).map { userID in
            GuildEvent(.threadCreate, audience: .users([userID])) { thread.write(to: &$0, reader: userID) }
        }
        return welcomes + [membersEvent(of: thread, added: users)]
    }

    mutating func leave(thread id: ChannelID, _ userID: UserID) -> [GuildEvent] {
        threads.leave(id, userID)
        guard let thread = threads[id] else { return [] }
        let left = membersEvent(of: thread, removed: [userID])
        // A bot's library would report that the thread was deleted.
        guard !botIDs.contains(userID), sight(of: userID, under: thread.parentID) != .nothing, !sees(userID, thread)
        else { return [left] }
        return [left, goneEvent(thread, for: .users([userID]))]
    }

    /// One event for all who have left the guild together.
    mutating func remove(formerMembers userIDs: [UserID], fromThread id: ChannelID) -> [GuildEvent] {
        for userID in userIDs { threads.leave(id, userID) }
        guard let thread = threads[id], threads.active.contains(id) else { return [] }
        return [membersEvent(of: thread, removed: userIDs)]
    }

    /// For the thread's members and for bots only, so that a join costs a large channel nothing.
    private mutating func membersEvent(of thread: Channel, added: [UserID] = [], removed: [UserID] = []) -> GuildEvent {
        var readers = botIDs.filter { sees($0, thread) }
        readers.formUnion(presentMembers(of: thread))
        readers.formUnion(removed.filter { sight(of: $0, under: thread.parentID) != .nothing })
        return GuildEvent(.threadMembersUpdate, audience: .users(readers.sorted())) { writer in
            writer.beginObject()
            writer.field("id", thread.id)
            writer.field("guild_id", guild.id)
            writer.field("member_count", thread.thread?.members.count)
            writer.key("added_members")
            writer.beginArray()
            for userID in added { write(userID, of: thread, withMember: true, to: &writer) }
            writer.endArray()
            writer.field("removed_member_ids", removed)
            writer.endObject()
        }
    }

    private func goneEvent(_ thread: Channel, for audience: Audience) -> GuildEvent {
        GuildEvent(.threadDelete, audience: audience) { writer in
            writer.beginObject()
            writer.field("id", thread.id)
            writer.field("guild_id", guild.id)
            writer.field("parent_id", thread.parentID)
            writer.field("type", thread.kind.rawValue)
            writer.endObject()
        }
    }
}
