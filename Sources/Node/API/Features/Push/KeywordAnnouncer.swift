import FluxCommands
import FluxCore
import FluxStore

/// Sends KEYWORD_HITS_UPDATE to the people who are connected to this node, once a round however many hits they have.
///
/// It stores nothing: a client that connects or resumes fetches its hits in any case.
actor KeywordAnnouncer {
    private struct Place: Hashable {
        let guild: GuildID
        let channel: ChannelID
    }

    private static let concurrency = 8
    private static let pageSize = 100_000
    /// It limits a node to 200 people a second, so that a popular keyword cannot fill it with requests.
    private static let restPerPerson = Duration.milliseconds(5)

    private let services: Services
    private let hits: KeywordHits
    private let connectedUsers: PruneFeature.ConnectedUsers
    private let commits: DatabaseChanges
    private var snapshot: String?
    /// The count of `commits` at which nobody had a keyword. Messages cannot change that, so they then cost no query.
    private var unusedAt: UInt64?

    init(services: Services, database: Database, connectedUsers: @escaping PruneFeature.ConnectedUsers) {
        (self.services, self.connectedUsers) = (services, connectedUsers)
        (hits, commits) = (KeywordHits(database), database.changes.withoutRoutine)
    }

    func round() async throws {
        let count = commits.count
        guard count != unusedAt else { return }
        let (changes, next, isInUse) = try await hits.changes(since: snapshot)
        let connected = changes.isEmpty ? [] : try await connected()
        (snapshot, unusedAt) = (next, isInUse ? nil : count)
        var places: [UserID: Set<Place>] = [:]
        for change in changes {
            for user in change.holders where connected.contains(user) {
                for channel in change.channels where channel.author != user {
                    places[user, default: []].insert(Place(guild: change.guild, channel: channel.id))
                }
            }
        }
        _ = try await boundedMap(places.map { ($0, $1) }, concurrency: Self.concurrency) { user, places in
            await self.services.logger.attempt("announce keyword hits") { try await self.announce(places, to: user) }
            try await Task.sleep(for: Self.restPerPerson * Self.concurrency)
        }
    }

    /// The event has no data, but would tell that a word was written. So it needs a channel that the person may read.
    private nonisolated func announce(_ places: Set<Place>, to user: UserID) async throws {
        for place in places {
            let access = try await unlessHidden {
                try await services.access(of: user, in: place.guild, channels: .one(place.channel))
            }
            guard access?.channels[place.channel]?.contains(.readMessageHistory) == true else { continue }
            try await services.publish(.keywordHitsUpdate, [:], to: user)
            return
        }
    }

    private func connected() async throws -> Set<UserID> {
        var (users, page) = (Set<UserID>(), [UserID]())
        repeat {
            page = try await connectedUsers(page.last ?? .maximum, Self.pageSize)
            users.formUnion(page)
        } while page.count == Self.pageSize
        return users
    }
}
