import FluxCommands
import FluxCore

/// Ops 31 and 43: a client asks for a part of its guilds that GUILD_CREATE does not hold (protocol 7.3).
enum InfoRequest: Sendable, Equatable {
    case sounds([GuildID])
    case channels(GuildID, fields: [String])

    /// Requests that may wait for READY.
    static let waitingLimit = 64

    init?(sounds body: JSON) {
        guard let given = body["guild_ids"]?.arrayValue else { return nil }
        let ids = given.compactMap(\.snowflakeValue)
        guard ids.count == given.count else { return nil }
        self = .sounds(Set(ids).sorted())
    }

    init?(channels body: JSON) {
        guard let id = body["guild_id"]?.snowflakeValue, let fields = body["fields"]?.arrayValue else { return nil }
        self = .channels(id, fields: ["status", "voice_start_time"].filter { fields.contains(.string($0)) })
    }
}

extension Session {
    /// A guild that the session does not follow gets no answer, as on Discord.
    func answer(_ request: InfoRequest) {
        guard life.isReady else {
            guard earlyRequests.count < InfoRequest.waitingLimit else {
                loop.sessions.detach(self)?.close(.rateLimited)
                return
            }
            return earlyRequests.append(request)
        }
        switch request {
        case .sounds(let ids):
            askForSounds(of: ids.filter { subscriptions[.guild($0)] != nil })
        case .channels(let id, let fields):
            guard subscriptions[.guild(id)] != nil else { return }
            let (key, services, home) = (key, loop.services, loop.index)
            let command = GuildCommand(
                caller: Caller(userID: userID, isBot: identity.isBot), operation: .voice(.channelInfo, id))
            Task {
                await services.logger.attempt("answer a request for channel info") {
                    let reply = try await services.guild(id).perform(command)
                    let channels = try JSON.parse(reply.body).arrayValue ?? []
                    services.reach(key, from: home) { $0.show(channels, of: id, fields: fields) }
                }
            }
        }
    }

    /// Asks one guild at a time, because a bot may name thousands.
    private func askForSounds(of ids: [GuildID]) {
        let (key, services, home) = (key, loop.services, loop.index)
        let caller = Caller(userID: userID, isBot: identity.isBot)
        Task {
            for id in ids {
                await services.logger.attempt("answer a request for sounds") {
                    guard let sounds = try await services.sounds(of: id, for: caller) else { return }
                    services.reach(key, from: home) { session in
                        guard session.subscriptions[.guild(id)] != nil else { return }
                        let body: JSON = ["guild_id": JSON(id), "soundboard_sounds": sounds]
                        session.dispatch(StreamEvent(kind: .soundboardSounds, body: body.encoded()))
                    }
                }
            }
        }
    }

    /// Access may have ended while the guild's reply was on its way (I7).
    private func show(_ channels: [JSON], of id: GuildID, fields: [String]) {
        guard let visibility = subscriptions[.guild(id)]?.visibility else { return }
        let shown = channels.filter { $0["id"]?.snowflakeValue.map(visibility.contains) == true }
        let body: JSON = ["guild_id": JSON(id), "channels": .array(shown.map { $0.keeping(["id"] + fields) })]
        dispatch(StreamEvent(kind: .channelInfo, body: body.encoded()))
    }
}
