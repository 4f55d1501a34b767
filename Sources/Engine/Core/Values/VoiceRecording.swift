/// What a player shows of a voice message before it loads the sound. The sender states it; the server does not decode the file.
public struct VoiceRecording: Sendable, Equatable {
    /// Characters of `waveform`.
    public static let waveformLimit = 400

    public let seconds: Double
    /// Loudness over time, a byte a sample, in base64.
    public let waveform: String

    /// Reads `duration_secs` and `waveform` of an attachment object; nil if either is missing or invalid.
    public init?(json: JSON) {
        guard let seconds = json["duration_secs"]?.coercedDouble, (0...Double(Int32.max)).contains(seconds),
            let waveform = json["waveform"]?.stringValue, Self.isWaveform(waveform)
        else { return nil }
        self.seconds = seconds
        self.waveform = waveform
    }

    /// Adds the two members to an attachment object.
    public func write(to object: inout JSONObject) {
        object["duration_secs"] = .number(.double(seconds))
        object["waveform"] = .string(waveform)
    }

    /// Strict about padding, because discord.py fails on a whole message whose waveform it cannot decode.
    private static func isWaveform(_ text: String) -> Bool {
        let bytes = text.utf8
        guard (4...waveformLimit).contains(bytes.count), bytes.count.isMultiple(of: 4) else { return false }
        let padding = bytes.suffix(2).reversed().prefix { $0 == UInt8(ascii: "=") }.count
        return bytes.dropLast(padding).allSatisfy(base64.contains)
    }

    private static let base64 = Set("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)
}

extension Message {
    public var isVoiceMessage: Bool { flags & MessageLimits.voiceFlag != 0 }

    /// Checks that a voice message is one sound and nothing else, and gives that file its recording.
    public mutating func attach(_ recording: VoiceRecording?, withPoll: Bool = false) throws(APIError) {
        var rest = self
        rest.attachments = []
        guard rest.isEmpty, !withPoll else { throw .voiceMessageHasMore }
        guard attachments.count == 1, attachments[0].contentType?.hasPrefix("audio/") == true else {
            throw .voiceMessageNeedsSound
        }
        guard let recording else { throw .voiceMessageNeedsRecording }
        attachments[0].recording = recording
    }
}

extension APIError {
    public static let voiceMessageHasMore = APIError(
        status: 400, code: 50159, message: "Voice messages do not support additional content")
    public static let voiceMessageNeedsSound = APIError(
        status: 400, code: 50160, message: "Voice messages must have a single audio attachment")
    public static let voiceMessageNeedsRecording = APIError(
        status: 400, code: 50161, message: "Voice messages must have duration_secs and a waveform in base64")
    public static let voiceMessageCannotBeEdited = APIError(
        status: 400, code: 50162, message: "Voice messages cannot be edited")
    /// It needs SEND_VOICE_MESSAGES, also in a forward.
    public static let voiceMessageNotAllowed = APIError(
        status: 403, code: 50173, message: "You cannot send voice messages in this channel")
}
