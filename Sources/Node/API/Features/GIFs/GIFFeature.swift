import FluxCommands
import FluxCore
import FluxStore

/// What a GIF picker shows: a guild's own GIFs, and a provider's (docs/api/gifs.md). Favourites are a key of a person's settings.
public struct GIFFeature: Feature {
    public let tag = "GIFs"
    private let services: Services
    private let uploads: UploadedGIFs
    private let search: SearchChannels
    private let provider: KlipyClient?

    /// - Parameter provider: nil if the operator has given no key.
    public init(services: Services, database: Database, provider: KlipyClient?) {
        self.services = services
        uploads = UploadedGIFs(database)
        search = SearchChannels(database)
        self.provider = provider
    }

    public var routes: [Route] {
        Route(
            .get, "/gifs/provider", "Get the GIF provider", access: .person, response: ["name": .nullable(.text)],
            notes: "`name` is null if the server has none."
        ) { _ in
            .json(["name": provider == nil ? .null : .string(KlipyClient.name)])
        }
        Route(
            .get, "/gifs/search", "Search the GIF provider", access: .person, limit: .search, query: .gifQuery,
            response: .gifPage,
            notes: """
                Without `q`, it returns the trending GIFs. The result is empty without a provider, and 502 if that
                fails.
                """
        ) { request in
            let query = try GIFPage.Query(request.query)
            let page = try await provider?.search(query) ?? GIFPage()
            return .json(page.json { services.mediaBase.proxyURL(of: $0) })
        }
        Route(
            .get, "/guilds/{guild}/gifs", "List a guild's GIFs", access: .person, limit: .search, query: .guildGIFQuery,
            response: .gifPage,
            notes: """
                It lists the `.gif` attachments whose names have every word of `q`, the newest first, from the channels
                whose history the caller may read.
                """
        ) { request in
            // An upload needs no proxy, also when another node has named it by its own origin.
            .json(try await uploaded(in: request.id("guild"), request).json { $0 })
        }
    }

    private func uploaded(in guild: GuildID, _ request: APIRequest) async throws -> GIFPage {
        let caller = try request.caller.userID
        var visible = try await services.access(of: caller, in: guild, channels: .all).channels
        if try request.query.flag("include_nsfw") != true {
            for id in try await search.ageRestricted(among: Array(visible.keys)) { visible[id] = nil }
        }
        var readable = ReadableChannels()
        readable.add(visible, of: caller)
        let query = try GIFPage.Query(request.query)
        let places = try await uploads.find(
            query.text.split(separator: " ").map(String.init), in: readable,
            offset: (query.page - 1) * GIFPage.size, limit: GIFPage.size + 1)
        let gifs = try await boundedMap(Array(places.prefix(GIFPage.size)), concurrency: 8) {
            try await gif(at: $0, request)
        }
        return GIFPage(gifs: gifs.compactMap(\.self), hasMore: places.count > GIFPage.size)
    }

    /// Asks the channel, which knows how the message stands and whether the caller may still read it (I7).
    private func gif(at place: UploadedGIFs.Place, _ request: APIRequest) async throws -> GIFPage.GIF? {
        guard let message = try await services.visibleMessage(place.messageID, in: place.channelID, request),
            let file = try JSON.parse(message).elements("attachments").first(where: { $0["id"] == JSON(place.fileID) }),
            (file["flags"]?.intValue ?? 0) & Attachment.spoilerFlag == 0,
            let name = file["filename"]?.stringValue, let url = file["url"]?.stringValue,
            let width = file["width"]?.intValue, let height = file["height"]?.intValue
        else { return nil }
        return GIFPage.GIF(title: String(name.dropLast(4)), url: url, preview: url, width: width, height: height)
    }
}
