import FluxCore
import NIOCore

/// What the web client's composer asks for while somebody types "@name".
extension LoadSession {
    /// The client knows all members of a guild up to this size.
    private static let largeThreshold = 250
    private static let completionLimit = 100
    /// The composer asks after each pause of this length.
    private static let typingPause = TimeAmount.milliseconds(150)
    private static let completionNonce = "mention "

    /// The typist pauses twice: after two letters, which match many members, and after the whole name. The message does not wait.
    func completeMention(of member: UInt64, in channel: Int) {
        guard let activity = loop.settings.activity, activity.members[channel].count > Self.largeThreshold,
            let name = activity.names[member]
        else { return }
        let guild = person.guild(of: loop.channels.ids[channel])
        askForNames(beginningWith: String(name.prefix(2)), in: guild, meaning: member)
        loop.eventLoop.assumeIsolated().scheduleTask(in: Self.typingPause) { [weak self, weak loop = self.loop] in
            guard let loop else { return }
            self?.askForNames(beginningWith: name, in: guild, meaning: member)
            loop.flushDirty()
        }
    }

    private func askForNames(beginningWith query: String, in guild: UInt64, meaning member: UInt64) {
        guard isLive else { return }
        let body: JSON = [
            "guild_id": JSON(Snowflake(guild)), "limit": JSON(Self.completionLimit), "presences": true,
            "query": .string(query), "nonce": .string("\(Self.completionNonce)\(member)"),
        ]
        put(op: 8, body)
    }

    /// GUILD_MEMBERS_CHUNK.
    func checkCompletion(_ chunk: JSON) {
        guard let nonce = chunk["nonce"]?.stringValue, nonce.hasPrefix(Self.completionNonce) else { return }
        loop.counters.completions += 1
        let (meant, members) = (String(nonce.dropFirst(Self.completionNonce.count)), chunk.elements("members"))
        guard members.count < Self.completionLimit, !loop.mayHaveHadFaults,
            !members.contains(where: { $0["user"]?["id"]?.stringValue == meant })
        else { return }
        loop.violations.note(.missingMember, "\(person.name): \(meant) is not among \(members.count) members")
    }
}
