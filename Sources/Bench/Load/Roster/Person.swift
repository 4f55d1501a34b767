/// Somebody who can connect, as `flux admin provision` tells it.
struct Person: Sendable, Equatable {
    let id: UInt64
    let name: String
    /// Ends after a while; a new one may take its place.
    var token: String
    /// The text channels of their guilds, and DMs that a run has opened.
    var channels: [UInt64]
    var guilds: [UInt64] = []
    /// Whether their client names the channels that it shows (protocol 10.7).
    var usesWatch = false
    /// False for a hidden tab.
    var isLooking = true
}

extension Person {
    /// A channel's guild; 0 for none. Provisioning lists the channels guild by guild, equally many of each.
    func guild(of channel: UInt64) -> UInt64 {
        guard !guilds.isEmpty, let index = channels.firstIndex(of: channel) else { return 0 }
        return guilds[index * guilds.count / channels.count]
    }

    /// Their IDENTIFY. - Parameter list: a JSON list of channel ids; nil for a client without `watch`.
    func identify(watching list: String?, isLazy: Bool = false) -> String {
        let extensions = (list.map { #","watch":\#($0)"# } ?? "") + (isLazy ? #","lazy_members":true"# : "")
        return
            #"{"op":2,"d":{"token":"\#(token)","rollbacks":true,"properties":{"os":"linux","browser":"flux-bench","device":""}\#(extensions)}}"#
    }
}
