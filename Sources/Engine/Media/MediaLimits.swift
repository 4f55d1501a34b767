/// A moment on a steady clock, or a span of time.
typealias Microseconds = Int

/// The bounds on one participant's media. The owners of channels bound the number of participants.
enum MediaLimits {
    static let datagramBytes = 1_500
    static let offerBytes = 256 << 10
    static let sections = 192
    /// Sizes of one video.
    static let layers = 3
    /// Bits a second of everything that one participant sends.
    static let bitrate = 16_000_000
    /// Bits a second of one sound: twice the most that Opus makes, for its redundant copy.
    static let soundBitrate = 1_100_000
    /// Bits a second that a browser is asked to spend on a screen's sound.
    static let screenSoundBitrate = 128_000
    /// Addresses from which one browser may send.
    static let paths = 64
    /// SSRCs under which one browser may send. libsrtp2 keeps state for each.
    static let senders = 512
    /// Microphones that a room hears at once. Beyond that, the loudest are chosen.
    static let voices = 12
    /// A browser that sends nothing for this long has withdrawn its consent (RFC 7675).
    static let silence: Microseconds = 30_000_000
    /// A browser that sends nothing for this long is shown as lost. It checks its path at least every six seconds (RFC 7675).
    static let lostAfter: Microseconds = 7_000_000
    /// An offer that no STUN check follows for this long counts as not having reached the port.
    static let firstCheck: Microseconds = 5_000_000
    /// Encoders on one node.
    static let encoders = 64
    /// Bytes of one encoder's `KeyFrameCache`: 250 frames at 30 a second and the highest bit rate.
    static let cacheBytes = 32 << 20
    /// Bytes of all such caches on one node. They share them equally.
    static let nodeCacheBytes = 256 << 20
    /// An encoder that sends no video for this long is stopped.
    static let encoderSilence: Microseconds = 15_000_000
    /// Datagrams that wait for a thread of the engine. More are dropped.
    static let waitingDatagrams = 4_096
    /// TCP connections that have not shown a password yet.
    static let strangers = 512
}
