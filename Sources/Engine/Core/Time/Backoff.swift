/// The delays between retries. Each is twice the one before, up to a limit.
package struct Backoff: Sendable {
    package let first: Duration
    package let longest: Duration

    package init(first: Duration, longest: Duration) {
        self.first = first
        self.longest = longest
    }

    /// The delay after so many failures in a row. After one failure it is `first`.
    package func delay(after failures: Int) -> Duration {
        // The bound on the exponent prevents an overflow.
        min(first * (1 << min(max(failures, 1) - 1, 30)), longest)
    }

    /// Between half of that delay and all of it, so that those who failed together do not retry together.
    /// - Parameter jitter: a random number from 0 to 1.
    package func delay(after failures: Int, jitter: Double) -> Duration {
        delay(after: failures) * (0.5 + jitter / 2)
    }
}
