import FluxCluster
import FluxCommands
import FluxCore

/// A host's unstored knowledge of one participant. A value without I/O; times are milliseconds of the engine's clock.
struct VoiceSeat {
    /// How long a state outlives a lost session. A client whose node has died returns sooner, and keeps its place on a stage.
    static let sessionGrace: UInt64 = 8_000
    /// How long media outlive their socket, for op 7.
    static let resumeTime: UInt64 = 30_000
    /// How long a bot that lost its socket may take to ask again. discord.py pauses for up to 2 s, and 4 s the second time.
    static let botPause: Int64 = 5_000

    /// A connection from an encoder.
    struct Encoder: Equatable {
        var id: Snowflake
        var loginID: LoginID
        var keyDigest: [UInt8]
    }

    let place: MediaSeat
    /// The secret part of the token.
    let secret: UInt128
    var grant: MediaGrant {
        didSet { if !grant.showsScreen { preview = nil } }
    }
    /// Bots and people on a stage are never moved to the AFK channel.
    var mayBeAFK = false
    /// Nil until the round after a join or an op 4.
    var idleSince: UInt64?
    /// A still picture of the participant's stream, as a data URI.
    var preview: String?
    var needsInvitation = true
    var socket: VoiceSocketID?
    /// Set while the media wait for op 7.
    var detachedAt: UInt64?
    /// The node of a bot's socket. It is stored, so that a new owner knows whether the socket has died too.
    var botNode: NodeID?
    var awaitsBot = false
    var doubtedAt: UInt64?
    /// The latest comes last. There are several only until the engine has replaced the former or refused the latest.
    var encoders: [Encoder] = []
    var encoderStarts = RateWindow()

    var hasMedia: Bool { socket != nil || detachedAt != nil }

    mutating func add(_ encoder: Encoder, at now: UInt64) throws(APIError) {
        guard hasMedia else { throw .callIsConnecting }
        let decision = encoderStarts.take(VoiceLimits.encoderStarts, at: now)
        guard decision.isAllowed else { throw .rateLimited(retryAfter: Double(decision.resetAfterMilliseconds) / 1000) }
        encoders.append(encoder)
    }

    /// Takes the answer to a claim. - Returns: whether the participant is gone.
    mutating func isGone(_ standing: SessionStanding, at now: UInt64) -> Bool {
        guard standing == .unknown else {
            doubtedAt = nil
            return standing == .absent && socket == nil
        }
        let since = doubtedAt ?? now
        doubtedAt = since
        return now >= since + Self.sessionGrace
    }
}
