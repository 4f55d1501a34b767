import FluxCore

/// The channels that somebody sees in several guilds. All guilds are asked at once, so that one without an owner delays no other.
struct GuildAccess: Sendable {
    /// Far less than a call waits for a guild's next owner.
    private static let timeout = Duration.seconds(5)

    private enum Answer {
        case visible(GuildID, [ChannelID: Permissions])
        case noMember(GuildID)
        case failed
        case timedOut
    }

    private(set) var visible: [GuildID: [ChannelID: Permissions]] = [:]
    /// The guilds that failed, or did not answer in time. One that the user has left is in neither list.
    private(set) var unavailable: [GuildID] = []

    init(of user: UserID, in guilds: [GuildID], _ services: Services) async {
        guard !guilds.isEmpty else { return }
        var unanswered = Set(guilds)
        await withTaskGroup(of: Answer.self) { group in
            defer { group.cancelAll() }
            for guild in guilds { group.addTask { await Self.ask(guild, about: user, services) } }
            group.addTask {
                try? await Task.sleep(for: Self.timeout)
                return .timedOut
            }
            for _ in guilds {
                switch await group.next() {
                case .visible(let guild, let channels):
                    visible[guild] = channels
                    unanswered.remove(guild)
                case .noMember(let guild): unanswered.remove(guild)
                case .failed: continue
                case .timedOut, nil: return
                }
            }
        }
        unavailable = unanswered.sorted()
    }

    private static func ask(_ guild: GuildID, about user: UserID, _ services: Services) async -> Answer {
        do {
            let access = try await unlessHidden { try await services.access(of: user, in: guild, channels: .all) }
            return access.map { .visible(guild, $0.channels) } ?? .noMember(guild)
        } catch { return .failed }
    }
}
