/// An operation on the encoder, such as OBS, that streams into the caller's seat (protocol 9.8). The edge has checked the stream key
/// and makes the body. The raw value is its number between nodes.
public enum EncoderOperation: UInt8, Sendable, CaseIterable {
    /// Lets the key of a login stream into this call. Body: `login_id`.
    case allow = 1
    /// Takes that back, and stops the stream.
    case disallow = 2
    /// Body: `login_id`, the key's `digest` in base64, a new `stream_id` and the offer's `sdp`. Answered with the answer's `sdp`.
    case start = 3
    /// Body: `stream_id`. Without one, it stops whichever stream there is.
    case stop = 4
}
