import FluxStore

/// A failure of a command: one sentence for people, a number for scripts.
public struct CommandFailure: Error, Sendable, CustomStringConvertible {
    /// The process's exit status.
    public let status: ExitStatus
    /// The problem and, if there is one, its remedy. Passwords in addresses are masked.
    public let message: String

    /// A failure.
    public init(_ status: ExitStatus, _ message: String) {
        self.status = status
        self.message = message.withoutCredentials
    }

    /// The message.
    public var description: String { message }
}

/// A failure that the log has told of: the process ends with its number and says no more.
package struct LoggedFailure: Error {
    package let status: ExitStatus

    package init(status: ExitStatus) {
        self.status = status
    }
}

extension CommandFailure {
    /// Converts a Postgres error into a failure of the process.
    package init(_ error: StoreError) {
        let status: ExitStatus =
            switch error {
            case .unusable, .unsafeSettings, .schema, .invalid: .configuration
            case .unavailable, .timedOut, .overloaded, .cannotStart, .closed: .unavailable
            case .constraint, .refused, .fenced, .corrupt: .failure
            }
        self.init(status, error.description)
    }
}
