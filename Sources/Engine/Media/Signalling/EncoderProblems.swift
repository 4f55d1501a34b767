import FluxCore

/// The words for each problem. They name OBS's setting first, and then ffmpeg's option.
extension EncoderProblem {
    static let noSeat = Self(code: .noSeat, message: "Join the call in Flux first, then start the stream.")
    static let full = Self(
        code: .full, message: "This server takes no more than \(MediaLimits.encoders) encoders at once. Try later.")
    static let videoCodec = Self(
        code: .videoCodec, message: "Not every browser can play this video. Set Video Encoder to H.264 (-c:v libx264).")
    static let audioCodec = Self(
        code: .audioCodec, message: "Browsers cannot play this sound. Set Audio Encoder to Opus (-c:a libopus).")
    static let profile = Self(
        code: .profile,
        message: "Browsers play only progressive 4:2:0 video with 8 bits. Set Color Format to NV12 (-pix_fmt yuv420p).")
    static let bFrames = Self(code: .bFrames, message: "Browsers cannot play B-frames. Set B-frames to 0 (-bf 0).")
    static let simulcast = Self(code: .simulcast, message: "Send only one size. Set Simulcast's Total Layers to 1.")
    static let bitrate = Self(
        code: .bitrate,
        message: "The stream is above \(MediaLimits.bitrate / 1_000) kbit/s. Lower Bitrate (-b:v, and -re for a file).")
    static let unreachable = Self(
        code: .unreachable, message: "No video has reached the server. Check that a firewall lets UDP pass.")
    static let handshake = Self(code: .unreachable, message: "The encrypted connection to the encoder has failed.")
    static let timeout = Self(
        code: .timeout, message: "No video has come for \(MediaLimits.encoderSilence / 1_000_000) seconds.")
    static let keyFrames = Self(
        code: .keyFrames, message: "New viewers have to wait for a key frame. Set Keyframe Interval to 1 s (-g 30).")
    static let loss = Self(
        code: .loss,
        message: "Packets to the server are lost, so the picture freezes. Lower Bitrate (-b:v), "
            + "and set Keyframe Interval to 1 s (-g 30).")

    static func offer(_ reason: String) -> Self { Self(code: .offer, message: "The SDP offer is invalid: \(reason).") }
}
