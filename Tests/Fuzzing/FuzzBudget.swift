import Foundation
import Testing

/// How much fuzz tests do: fifty thousand inputs for each decoder, a million with `FLUX_FUZZ=full`, ten thousand with `quick`.
public enum FuzzBudget {
    public static let isFull = ProcessInfo.processInfo.environment["FLUX_FUZZ"] == "full"
    private static let isQuick = ProcessInfo.processInfo.environment["FLUX_FUZZ"] == "quick"
    public static let inputs = isFull ? 1_000_000 : isQuick ? 10_000 : 50_000

    /// The seeds of a test that plays whole worlds. `quick` plays a third of the few.
    public static func seeds(_ few: UInt64, full: UInt64) -> ClosedRange<UInt64> {
        1...(isFull ? full : isQuick ? (few + 2) / 3 : few)
    }

    /// How long a suite that fuzzes may take.
    public static let timeLimit = TimeLimitTrait.Duration.minutes(isFull ? 60 : 10)
}
