import FluxCore

/// The limits that span several channels.
extension GuildState {
    /// Refuses new states of channels that overfill a category or the guild, or that change too many overwrites at once.
    func checkLimits(ofChannels changed: [Channel]) throws(APIError) {
        var touched = 0
        for channel in changed {
            let (put, gone) = channel.overwrites.changes(from: channels[channel.id]?.overwrites ?? [])
            touched += put.count + gone.count
            guard touched <= GuildLimits.overwritesPerRequest else { throw .tooManyOverwritesAtOnce }
        }
        try requireRoom(forChannels: changed)
    }

    /// A category or guild that is over its limit may change as long as it does not grow.
    func requireRoom(forChannels changed: [Channel]) throws(APIError) {
        var growth = 0
        var arrivals: [ChannelID: Int] = [:]
        for channel in changed {
            let old = channels[channel.id]
            if let parentID = old?.parentID { arrivals[parentID, default: 0] -= 1 }
            if let parentID = channel.parentID { arrivals[parentID, default: 0] += 1 }
            growth += channel.overwrites.count - (old?.overwrites.count ?? 0)
        }
        guard growth <= 0 || overwriteCount + growth <= GuildLimits.overwritesOfGuild else {
            throw .tooMany("channel permission overwrites", GuildLimits.overwritesOfGuild, code: 30060)
        }
        if arrivals.contains(where: { $1 > 0 && childCounts[$0, default: 0] + $1 > GuildLimits.children }) {
            var reader = BodyReader([:])
            reader.refuseFullCategory()
            try reader.finish()
        }
    }
}

extension [Overwrite] {
    /// Those that are new or different, and the former ones whose target has none any more.
    func changes(from old: [Overwrite]) -> (put: [Overwrite], gone: [Overwrite]) {
        guard self != old else { return ([], []) }
        var former = Dictionary(old.map { ($0.id, $0) }) { first, _ in first }
        let put = filter { former.removeValue(forKey: $0.id) != $0 }
        return (put, old.filter { former[$0.id] != nil })
    }
}
