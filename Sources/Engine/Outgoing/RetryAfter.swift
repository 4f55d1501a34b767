import FluxCore
import Foundation

/// The header with which a server says when to come back.
package enum RetryAfter {
    /// Reads `Retry-After`, which has seconds or a date (RFC 9110, 10.2.3). At most a day.
    package static func seconds(_ text: String, now: Timestamp) -> Int64? {
        let seconds =
            Int64(text) ?? date(text).flatMap { Int64(exactly: $0.timeIntervalSince1970 - Double(now.seconds)) }
        return seconds.map { min(max($0, 0), 86_400) }
    }

    private static func date(_ text: String) -> Date? {
        let format = Date.ParseStrategy(
            format: """
                \(day: .twoDigits) \(month: .abbreviated) \(year: .defaultDigits) \
                \(hour: .twoDigits(clock: .twentyFourHour, hourCycle: .zeroBased)):\(minute: .twoDigits):\(second: .twoDigits) GMT
                """, locale: Locale(identifier: "en_US_POSIX"), timeZone: .gmt)
        return text.utf8.count == 29 ? try? format.parse(String(text.dropFirst("Sun, ".count))) : nil
    }
}
