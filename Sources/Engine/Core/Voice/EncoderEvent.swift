/// A message from the media engine about an encoder, such as OBS, that streams into a seat.
///
/// The first is `answered` or `refused`. Nothing follows `refused` or `ended`.
public enum EncoderEvent: Equatable, Sendable {
    /// The offer is accepted, with this SDP answer.
    case answered(sdp: String)
    /// The offer is refused.
    case refused(EncoderProblem)
    /// The first video has arrived. It is forwarded while the seat's grant has `showsScreen`, and its sound with `playsScreenSound`.
    case started
    /// The connection is over. There is no problem if the encoder hung up, was detached or replaced, or if its seat was removed.
    case ended(EncoderProblem?)
}

/// Why an encoder is refused or stopped, or why its viewers miss pictures.
public struct EncoderProblem: Error, Equatable, Sendable {
    /// Clients choose their own words by it.
    public enum Code: String, Sendable, CaseIterable {
        /// The offer is no valid SDP for WHIP.
        case offer = "OFFER"
        /// The owner has no media connection to the call.
        case noSeat = "NO_SEAT"
        /// The node has as many encoders as it takes.
        case full = "FULL"
        case videoCodec = "VIDEO_CODEC"
        case audioCodec = "AUDIO_CODEC"
        /// H.264 that is not progressive 4:2:0 with 8 bits.
        case profile = "PROFILE"
        case bFrames = "B_FRAMES"
        case simulcast = "SIMULCAST"
        case bitrate = "BITRATE"
        /// The handshake has failed, or no video has ever arrived.
        case unreachable = "UNREACHABLE"
        case timeout = "TIMEOUT"
        /// A warning: the video between two key frames does not fit into memory.
        case keyFrames = "KEY_FRAMES"
        /// A warning: the encoder did not repeat a lost packet.
        case loss = "LOSS"
    }

    public var code: Code
    /// English sentences that name the setting to change.
    public var message: String

    public init(code: Code, message: String) { (self.code, self.message) = (code, message) }
}
