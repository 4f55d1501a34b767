import FluxCore

/// A limit of the guild that members cannot use up: each gets a tenth, and the last tenth is kept for moderators.
struct Quota {
    let total: Int
    /// What is counted, for the refusal.
    let name: String
    let code: Int

    /// Refuses one more.
    /// - Parameters:
    ///   - used: how many the guild has.
    ///   - own: how many of them count against the member.
    ///   - isModerator: whether the member may delete those of others.
    func requireRoom(used: Int, own: @autoclosure () -> Int, isModerator: Bool) throws(APIError) {
        let share = total / 10
        let limit = isModerator ? total : total - share
        guard used < limit else { throw .tooMany(name, limit, code: code) }
        guard isModerator || own() < share else { throw .tooMany("\(name) of one member", share, code: code) }
    }

    static let invites = Quota(total: GuildLimits.invites, name: "invites", code: 30016)
    static let activeThreads = Quota(total: GuildLimits.activeThreads, name: "active threads", code: 160006)
}

extension APIError {
    /// A limit is reached, in Discord's words.
    static func tooMany(_ things: String, _ limit: Int, code: Int) -> APIError {
        APIError(status: 400, code: code, message: "Maximum number of \(things) reached (\(limit))")
    }

    static let tooManyOverwritesAtOnce = tooMany(
        "channel permission overwrites in one request", GuildLimits.overwritesPerRequest, code: 30060)
}
