/// The number `op` of a gateway payload (protocol 7.3). A case's comment describes its `d` in docs/reference/events.md.
enum GatewayOpcode: Int, Sendable {
    /// From the server: an event, with its name in `t` and its number in `s`.
    case dispatch = 0
    /// The last `s`, or null. From the server, it asks for a heartbeat at once.
    case heartbeat = 1
    /// Starts a session (protocol 7.4).
    case identify = 2
    /// `{since, activities, status, afk}`. One activity as `game` may replace `activities`.
    case presenceUpdate = 3
    /// `{guild_id, channel_id, self_mute, self_deaf, self_video?, self_stream?, reconnect?}` (protocol 9.6).
    case voiceStateUpdate = 4
    /// `{token, session_id, seq, queue?, identify?}` (protocol 7.5).
    case resume = 6
    /// From the server: connect again, and resume.
    case reconnect = 7
    /// `{guild_id, query?, limit, user_ids?, presences?, nonce?, online?}`. GUILD_MEMBERS_CHUNK answers.
    case requestGuildMembers = 8
    /// From the server: whether the session can still be resumed.
    case invalidSession = 9
    /// From the server: `{heartbeat_interval, batch?, requests?, server?}`.
    case hello = 10
    /// From the server: it answers a heartbeat.
    case heartbeatAcknowledgement = 11
    /// Discord's clients send it. It has no effect, but counts against the rate limit.
    case callConnect = 13
    /// Extension: follows a range of the member list, in a session with `watch` (protocol 10.8).
    case lazyRequest = 14
    /// `{guild_ids}`. SOUNDBOARD_SOUNDS answers.
    case soundboardRequest = 31
    /// Discord's clients send it. It has no effect, but counts against the rate limit.
    case guildSubscriptions = 37
    /// Discord's clients send it. It has no effect, but counts against the rate limit.
    case timeSpent = 41
    /// `{guild_id, fields: ["status", "voice_start_time"]}`. CHANNEL_INFO answers.
    case channelInfoRequest = 43
    /// Extension: a message sent over the socket (protocol 10.2).
    case messageSend = 100
    /// Extension, from the server: what became of an op 100 (protocol 10.2).
    case messageSendAcknowledgement = 101
    /// Extension: the channels that the client watches (protocol 10.7).
    case watch = 102
    /// Extension: a read or an ack over the socket (protocol 10.9).
    case request = 103
    /// Extension, from the server: the response to an op 103 (protocol 10.9).
    case response = 104
    /// Extension, from the server: a RESUME still waits for its turn (protocol 7.5).
    case queued = 105
}
