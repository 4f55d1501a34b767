import FluxCluster
import FluxCore
import FluxStore

/// Which archived posts are in use. No others stay in memory, so a forum costs its guild only its active posts.
struct PostUses {
    struct Use {
        var count = 0
        /// Whether the post has been in memory since this use began. A read that returns later is outdated.
        var wasLoaded = false
    }

    var uses: [ChannelID: Use] = [:]
    /// The posts in memory whose rows still say that they are unloaded.
    var storedAsUnloaded: Set<ChannelID> = []
}

/// Loads archived posts for the commands and actors that use them, and unloads them afterwards.
extension GuildHome {
    /// Keeps a channel in memory until `release`. It is loaded if it is an archived post.
    func retain(_ id: ChannelID, isolation: isolated (any Actor)? = #isolation) async throws(APIError) {
        posts.uses[id, default: PostUses.Use()].count += 1
        if state?.channel(id) != nil { posts.uses[id]?.wasLoaded = true }
        guard posts.uses[id]?.wasLoaded == false, id != guildID, state?.forumIDs.isEmpty == false else { return }
        let stored: Channel?
        do { stored = try await Posts(loop.services.database).batch([id]).first } catch {
            release(id)
            throw .notCommitted
        }
        // An active post that is missing here has just been committed, and is about to be applied.
        guard let stored, stored.thread?.isArchived == true, posts.uses[id]?.wasLoaded == false,
            state?.channel(id) == nil
        else { return }
        posts.uses[id]?.wasLoaded = true
        state?.load(post: stored)
        if state?.threads[id] != nil { posts.storedAsUnloaded.insert(id) }
    }

    func release(_ id: ChannelID) {
        posts.uses[id]?.count -= 1
        guard posts.uses[id]?.count == 0 else { return }
        posts.uses[id] = nil
        if state?.threads[id]?.post == nil { posts.storedAsUnloaded.remove(id) } else { unloadPosts(among: [id]) }
    }

    /// Unloads those that are archived and not in use.
    func unloadPosts(among ids: Set<ChannelID>) {
        var changed: [Channel] = []
        for id in ids {
            if state?.threads.active.contains(id) == true {
                posts.storedAsUnloaded.remove(id)
            } else if posts.uses[id] == nil, let post = state?.threads[id] {
                if posts.storedAsUnloaded.remove(id) == nil { changed.append(post) }
                state?.forget(thread: id)
            }
        }
        // If this fails, the next owner loads them with the guild, and unloads them.
        if !changed.isEmpty { commitInBackground(.unloadPosts(changed)) }
    }

    /// A channel's log is about to grow. The next owner must then know its head, to find the events that a relay has missed (I6).
    func willLog(in id: ChannelID) {
        if posts.storedAsUnloaded.remove(id) != nil { commitInBackground(.loadPost(id)) }
    }

    /// The view without the heads of unloaded posts that stand as it has shown them. They need no correction, however many they are.
    func withoutUnloadedPosts(_ view: RelayView, isolation: isolated (any Actor)? = #isolation) async -> RelayView {
        guard state?.forumIDs.isEmpty == false else { return view }
        var heads = view.heads
        let unknown = heads.keys.filter { succession.inherited.heads[$0] == nil }
        for start in stride(from: 0, to: unknown.count, by: Channels.batchLimit) {
            let ids = Array(unknown[start...].prefix(Channels.batchLimit))
            guard let stored = try? await loop.services.channelReads.batch(ids) else { break }
            for (id, post) in stored
            where heads[id] == ChannelHead(channelID: id, sequence: post.lastSeq, epoch: post.epoch) {
                heads[id] = nil
            }
        }
        return RelayView(heads: Array(heads.values), version: view.version)
    }
}
