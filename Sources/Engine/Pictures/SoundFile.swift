/// The format and length of an MP3 or Ogg file, from its headers. Nothing is decoded, so a player must not rely on the length.
public struct SoundFile: Sendable, Equatable {
    public let contentType: String
    public let seconds: Double

    /// Nil for anything but MPEG layer III, and Opus or Vorbis in Ogg.
    public init?(_ bytes: [UInt8]) {
        guard let contentType = Self.contentType(of: bytes),
            let seconds = contentType == "audio/ogg" ? Self.secondsOfOgg(bytes) : Self.secondsOfMP3(bytes)
        else { return nil }
        (self.contentType, self.seconds) = (contentType, seconds)
    }

    /// The type of a file that begins so, if it is one of these formats.
    public static func contentType(of start: [UInt8]) -> String? {
        if start.has("OggS", at: 0) { return "audio/ogg" }
        return start.has("ID3", at: 0) || mp3Frame(start, at: 0) != nil ? "audio/mpeg" : nil
    }

    /// Each page counts the samples up to its end (RFC 3533, 6).
    private static func secondsOfOgg(_ bytes: [UInt8]) -> Double? {
        var (place, samples) = (0, 0)
        var stream: (rate: Int, skipped: Int)?
        while bytes.has("OggS", at: place), let count = bytes.big(place + 26, 1), place + 27 + count <= bytes.count {
            let body = place + 27 + count
            if place == 0, bytes.has("OpusHead", at: body) {
                stream = bytes.little(body + 10, 2).map { (48_000, $0) }
            } else if place == 0, bytes.has("\u{1}vorbis", at: body) {
                stream = bytes.little(body + 12, 4).map { ($0, 0) }
            }
            // A page on which no packet ends has -1 there.
            samples = max(samples, bytes.little(place + 6, 8) ?? 0)
            place = body + bytes[place + 27..<body].reduce(0) { $0 + Int($1) }
        }
        guard let stream, stream.rate > 0, samples > stream.skipped else { return nil }
        return Double(samples - stream.skipped) / Double(stream.rate)
    }

    private static func secondsOfMP3(_ bytes: [UInt8]) -> Double? {
        var (place, seconds) = (0, 0.0)
        // A tag's size has seven bits in each byte.
        while bytes.has("ID3", at: place), place + 10 <= bytes.count {
            place += 10 + bytes[place + 6..<place + 10].reduce(0) { $0 << 7 | Int($1 & 0x7F) }
        }
        while place < bytes.count, bytes[place] == 0 { place += 1 }
        while let frame = mp3Frame(bytes, at: place), place + frame.length <= bytes.count {
            (place, seconds) = (place + frame.length, seconds + frame.seconds)
        }
        return seconds > 0 ? seconds : nil
    }

    private static let kilobitsOfMPEG1 = [32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320]
    private static let kilobitsOfMPEG2 = [8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160]

    private static func mp3Frame(_ bytes: [UInt8], at place: Int) -> (length: Int, seconds: Double)? {
        guard let header = bytes.big(place, 4), header & 0xFFE6_0000 == 0xFFE2_0000 else { return nil }
        // The versions are 3 for MPEG-1, 2 for MPEG-2 and 0 for MPEG-2.5. Each halves the rate of the one before.
        let (version, bitrateIndex, rateIndex) = (header >> 19 & 3, header >> 12 & 15, header >> 10 & 3)
        guard version != 1, (1...14).contains(bitrateIndex), rateIndex < 3 else { return nil }
        let rate = [44_100, 48_000, 32_000][rateIndex] >> min(3 - version, 2)
        let (samples, kilobits) = version == 3 ? (1_152, kilobitsOfMPEG1) : (576, kilobitsOfMPEG2)
        return (samples * kilobits[bitrateIndex - 1] * 125 / rate + (header >> 9 & 1), Double(samples) / Double(rate))
    }
}
