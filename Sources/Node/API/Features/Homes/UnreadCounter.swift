import FluxCore
import FluxStore

/// Counts what people have not read on this server, for another server.
struct UnreadCounter {
    /// No further guild is asked after this time, which is shorter than a request waits for its turn.
    private static let timeLimit = Duration.seconds(4)

    let system: AccountSystem
    let services: Services

    /// Goes person by person, so that most are finished when the time is up. The others are missing, like those whose guild has failed.
    func summaries(of userIDs: [UserID]) async throws -> [UserID: UnreadSummary] {
        guard !userIDs.isEmpty else { return [:] }
        let (database, deadline) = (system.database, ContinuousClock.now + Self.timeLimit)
        let direct = try await UnreadChannels(database).directMentions(of: userIDs)
        var guilds: [UserID: [Guild]] = [:]
        var members: [GuildID: [UserID]] = [:]
        for userID in userIDs {
            let own = try await Memberships(database).guilds(of: userID, limit: Memberships.personLimit)
            guilds[userID] = own
            for guild in own { members[guild.id, default: []].append(userID) }
        }
        // A guild is asked once for all its members, because the people of one home tend to share theirs. Nil if that failed.
        var asked: [GuildID: [UserID: UnreadSummary.Entry]?] = [:]
        var summaries: [UserID: UnreadSummary] = [:]
        people: for (userID, own) in guilds.sorted(by: { $0.value.count < $1.value.count }) {
            var summary = UnreadSummary()
            summary.directMentions = direct[userID] ?? 0
            for guild in own {
                if asked[guild.id] == nil, ContinuousClock.now < deadline {
                    asked[guild.id] = .some(try? await entries(of: members[guild.id] ?? [], in: guild))
                }
                guard let entries = asked[guild.id] ?? nil else { continue people }
                if let entry = entries[userID] { summary.guilds.append(entry) }
            }
            summaries[userID] = summary
        }
        return summaries
    }

    private func entries(of userIDs: [UserID], in guild: Guild) async throws -> [UserID: UnreadSummary.Entry] {
        var visible: [UserID: Set<ChannelID>] = [:]
        for userID in userIDs {
            let access = try await unlessHidden {
                try await services.access(of: userID, in: guild.id, channels: .all)
            }
            visible[userID] = access.map { Set($0.channels.keys) }
        }
        let (store, now) = (UnreadChannels(system.database), system.now())
        let all = try await store.among(Set(visible.values.joined()), of: guild.id, for: Array(visible.keys))
        let unread = Dictionary(
            grouping: all.filter { visible[$0.userID]?.contains($0.viewedWith) == true }, by: \.userID)
        let settings = unread.isEmpty ? [:] : try await store.settings(of: Array(unread.keys), for: guild.id)
        return visible.keys.reduce(into: [:]) { entries, userID in
            entries[userID] = .init(guild, unread: unread[userID] ?? [], settings: settings[userID] ?? [:], at: now)
        }
    }
}
