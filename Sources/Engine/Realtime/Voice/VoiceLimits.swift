import FluxCluster
import FluxCommands
import FluxCore

/// Bounds of voice channels, stages and calls (protocol 9.6).
enum VoiceLimits {
    static let people = Guild.maximumInVoiceChannel
    static let peopleOnStage = Guild.maximumOnStage
    static let speakersOnStage = 50
    /// People of one room who show a camera or a screen.
    static let streams = 25
    /// The offers of one seat's encoders. Each stream is announced to everybody.
    static let encoderStarts = RateWindow.Rule(tokens: 20, seconds: 60)
    /// Unicode scalar values.
    static let topic = 1...120
    static let ringMilliseconds = UInt64(RingChange.seconds) * 1_000
    /// The call messages of one person in one DM, and likewise their rings.
    static let calls = RateWindow.Rule(tokens: 5, seconds: 60)
}

extension APIError {
    static let unknownVoiceState = APIError(status: 404, code: 10065, message: "Unknown Voice State")
    static let unknownStage = APIError(status: 404, code: 10067, message: "Unknown Stage Instance")
    static let tooManyStreams = APIError(
        status: 400, code: 30101, message: "Maximum number of cameras and screens reached (\(VoiceLimits.streams))")
    static let tooManySpeakers = APIError(
        status: 400, code: 30102, message: "Maximum number of speakers reached (\(VoiceLimits.speakersOnStage))")
    static let notInVoice = APIError(status: 400, code: 40032, message: "Target user is not connected to voice.")
    /// It is over, or was replaced.
    static let unknownStream = APIError(status: 404, code: 10049, message: "Unknown Stream")
    static let voiceIsOff = APIError(status: 403, code: 40100, message: "Voice is turned off on this server.")
    static let mayNotStream = APIError(status: 403, code: 50100, message: "You may not show a camera or a screen here.")
    static let soundWhileMuted = APIError(
        status: 400, code: 50167, message: "Cannot send voice effect when user is server muted, deafened or suppressed")
    static let soundNeedsVoice = APIError(
        status: 400, code: 50168, message: "User must be in voice channel to send voice channel effect")
    static let stageIsOpen = APIError(status: 400, code: 150006, message: "The Stage is already open")

    /// A voice channel holds 99 people or its `user_limit`, and a stage 10,000. MOVE_MEMBERS passes `user_limit`.
    static func roomIsFull(_ limit: Int) -> APIError {
        APIError(status: 400, code: 30100, message: "Maximum number of people in this channel reached (\(limit))")
    }
}
