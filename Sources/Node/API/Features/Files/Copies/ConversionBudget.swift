import FluxCommands
import FluxCore

/// Limits how many copies of one picture are made, because anybody can ask for any size.
struct ConversionBudget {
    private static let perPicture = RateWindow.Rule(tokens: 96, seconds: 3_600)
    /// Lower, so that one client cannot use up a picture's budget.
    private static let perClient = RateWindow.Rule(tokens: 32, seconds: 3_600)

    private struct Key: Hashable {
        let picture: ImageCache.Key
        let client: [UInt8]?
    }

    private var windows = GenerationCache<Key, RateWindow>(generationLimit: 16_384)

    /// Counts one copy, and returns whether it may be made.
    /// - Parameter now: milliseconds of a clock that does not go back.
    mutating func take(of source: String, for client: [UInt8], at now: UInt64) -> Bool {
        let picture = ImageCache.Key(source, variant: "")
        return take(Self.perClient, Key(picture: picture, client: client), at: now)
            && take(Self.perPicture, Key(picture: picture, client: nil), at: now)
    }

    private mutating func take(_ rule: RateWindow.Rule, _ key: Key, at now: UInt64) -> Bool {
        var window = windows.find(key) ?? RateWindow()
        defer { windows.insert(window, for: key) }
        return window.take(rule, at: now).isAllowed
    }
}
