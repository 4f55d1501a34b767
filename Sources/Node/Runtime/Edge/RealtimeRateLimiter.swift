import FluxAPI
import FluxCommands
import FluxConfiguration
import FluxCore
import FluxRealtime

/// Counts what is limited per channel in the channel, where sends over the gateway are counted too, what is limited per person
/// where the cluster counts for all its nodes, and what is limited by address, or for a channel that does not answer, here.
struct RealtimeRateLimiter: RateLimiter {
    let realtime: Realtime
    let local = LocalRateLimiter()

    func take(
        _ key: RateLimitKey, rule: RateWindow.Rule,
        then completion: @escaping @Sendable (RateWindow.Decision) -> Void
    ) {
        guard case .user(let userID) = key.subject else { return local.take(key, rule: rule, then: completion) }
        if let bucket = key.bucket?.channelBucket {
            realtime.takeBudget(bucket, of: userID, in: ChannelID(key.major)) { decision in
                guard let decision else { return local.take(key, rule: rule, then: completion) }
                completion(decision)
            }
        } else if let bucket = UserBucket(key.bucket) {
            realtime.takeBudget(bucket, of: userID, in: key.major, rule: rule, then: completion)
        } else {
            local.take(key, rule: rule, then: completion)
        }
    }
}

extension UserBucket {
    /// The cluster's name for a bucket, nil: the limit over all routes; nil for what is not counted per person.
    fileprivate init?(_ bucket: RateLimitBucket?) {
        switch bucket {
        case nil: self = .everything
        case .acknowledge?: self = .acknowledge
        case .guildChange?: self = .guildChange
        case .guildCreate?: self = .guildCreate
        case .friendRequest?: self = .friendRequest
        case .applicationCreate?: self = .applicationCreate
        case .search?: self = .search
        case .messageCreate?, .messageChange?, .bulkDelete?, .reaction?, .typing?, .gitHubDelivery?, .register?,
            .login?, .refresh?, .crosspost?, .publicPage?, .publicFile?, .soundboard?:
            return nil
        }
    }
}

extension RateLimitBucket {
    /// The channel's name for the bucket; nil for buckets that are not counted per channel.
    var channelBucket: ChannelBucket? {
        switch self {
        case .messageCreate: .messageCreate
        case .messageChange: .messageChange
        case .bulkDelete: .bulkDelete
        case .reaction: .reaction
        case .typing: .typing
        case .crosspost: .crosspost
        case .acknowledge, .guildChange, .guildCreate, .friendRequest, .applicationCreate, .search, .gitHubDelivery,
            .register, .login,
            .refresh, .publicPage, .publicFile, .soundboard:
            nil
        }
    }
}

extension NodeConfiguration.RateLimits {
    /// The limits that channels count; empty when limits are off.
    var forChannels: [ChannelBucket: RateWindow.Rule] {
        guard enabled else { return [:] }
        var rules: [ChannelBucket: RateWindow.Rule] = [:]
        for bucket in RateLimitBucket.allCases {
            guard let channelBucket = bucket.channelBucket else { continue }
            rules[channelBucket] = self[bucket]
        }
        return rules
    }
}
