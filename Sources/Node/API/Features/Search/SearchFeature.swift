import FluxCommands
import FluxCore
import FluxStore

/// Search in a guild, in one channel, or in all that a person may read (protocol 5.11).
package struct SearchFeature: Feature {
    /// Status 202: a channel's history is being indexed for the first time, as after an import. Repeat the search after
    /// `retry_after` seconds.
    private static let notIndexedCode = 110_000

    /// Writes stored messages as their channels would.
    package typealias Render = @Sendable ([Message], MessageDetails) async throws -> [[UInt8]]

    private enum Reach { case channel, guild, everywhere }

    package let tag = "Search"
    private let services: Services
    private let scopes: SearchScopes
    private let search: MessageSearch
    private let reader: HitReader
    private let authors: AuthorSearch
    private let sweep: SearchSweep
    private let backlog: SearchBacklog
    private let database: Database

    package init(services: Services, database: Database, node: UInt16, lanes: LanePool, render: @escaping Render) {
        self.services = services
        self.database = database
        scopes = SearchScopes(services: services, channels: SearchChannels(database))
        search = MessageSearch(database)
        reader = HitReader(services: services, database: database, render: render)
        authors = AuthorSearch(names: AuthorNames(database), search: search, reader: reader)
        sweep = SearchSweep(index: SearchIndex(database), lanes: lanes)
        backlog = SearchBacklog(index: SearchIndex(database), node: node, lanes: lanes, sweep: sweep)
    }

    package var jobs: [Job] {
        [
            Job("search.index", every: SearchSweep.interval) {
                try await Database.$isRoutine.withValue(true) { try await sweep.round() }
            }
            .onChange(in: database, routineToo: true) { await sweep.nextDue() },
            Job("search.backlog", every: .seconds(1)) {
                try await Database.$isRoutine.withValue(true) { try await backlog.round() }
            }.deferrable
                .onChange(in: database, routineToo: true) { await backlog.nextDue() },
        ]
    }

    package var routes: [Route] {
        Route(
            .get, "/guilds/{guild}/messages/search", "Search a guild", access: .user, limit: .search,
            query: .searchQuery, responses: [200: .searchResults, 202: .indexNotReady],
            notes: "It searches the channels whose history the caller may read."
        ) { request in
            let (guild, query) = (try request.id("guild"), try SearchQuery(request.query))
            return try await respond(query, in: scopes.scope(of: guild, request), .guild, request)
        }
        Route(
            .get, "/channels/{channel}/messages/search", "Search a channel", access: .person, limit: .search,
            query: .searchQuery, responses: [200: .searchResults, 202: .indexNotReady], needs: .readMessageHistory,
            notes: "It ignores the parameters that choose channels."
        ) { request in
            let (channel, query) = (try request.id("channel"), try SearchQuery(request.query))
            // Whoever may read a page may search.
            _ = try await services.channelReply(.history(.newest, limit: 1), on: channel, request)
            let scope = SearchScope(places: [try await scopes.channels.place(of: [channel], for: request.caller.userID)]
            )
            return try await respond(query, in: scope, .channel, request)
        }
        Route(
            .get, "/users/@me/messages/search", "Search everywhere", access: .person, limit: .search,
            query: .searchEverywhereQuery, responses: [200: .searchResults, 202: .indexNotReady],
            notes: "`dms=true` searches only DMs and groups, and `dms=false` only guilds."
        ) { request in
            let query = try SearchQuery(request.query)
            return try await respond(query, in: scopes.everywhere(request), .everywhere, request)
        }
        Route(
            .get, "/users/@me/messages/authors", "Find authors by name", access: .person, limit: .search,
            query: .authorQuery, response: .foundAuthors,
            notes: "It returns up to ten who have written a message that the caller may read, also if they have left."
        ) { request in
            guard let text = try request.query.filterTexts("query", length: 100).first else {
                throw APIError.form(["query"], code: "BASE_TYPE_REQUIRED", message: "This field is required")
            }
            return .json(try await authors.find(text, in: scopes.everywhere(request), for: request.caller.userID))
        }
    }

    private func respond(_ query: SearchQuery, in scope: SearchScope, _ reach: Reach, _ request: APIRequest)
        async throws -> APIResponse
    {
        var query = query
        query.excluded += scope.excludedThreads.map(SearchFilter.inChannel)
        let found = try await search.find(query, in: scope.places)
        guard found.coverage != .building else {
            let notYet: JSON = [
                "message": "Index not yet available. Try again later", "code": JSON(Self.notIndexedCode),
                "retry_after": 2,
            ]
            return .json(notYet, status: 202)
        }
        let caller = try request.caller.userID
        let (hits, unavailable) = try await reader.read(found.page, for: caller)
        guard reach == .everywhere || unavailable.isEmpty else { throw APIError.serviceUnavailable }
        let body = SearchResults(found: found, hits: hits, reader: caller, listsThreads: reach != .channel).json
        return .json(body.overlaid(with: ["unavailable_guilds": .ids(scope.unavailableGuilds + unavailable)]))
    }
}

extension JSON {
    /// The ids in ascending order.
    static func ids(_ ids: some Sequence<Snowflake>) -> JSON { .array(ids.sorted().map { JSON($0) }) }
}
