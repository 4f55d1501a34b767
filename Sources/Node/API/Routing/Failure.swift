import FluxCore
import FluxFiles
import FluxStore
import Logging
import NIOCore

/// Turns whatever a route threw into the refusal that the client is told.
enum Failure {
    /// Business errors pass as they are. A store that surely did nothing is 503/130000, one of whom that is not known is
    /// 503/0, both with `Retry-After`. Anything else is a defect of ours: logged in full, and told to the client as a bare
    /// 500, which libraries repeat, POSTs included. That is safe because actors answer only after their commit, and an
    /// outcome that is not known has a case of its own.
    static func refusal(for error: any Error, logger: Logger) -> APIError {
        switch error {
        case let error as APIError:
            return error
        case StoreError.overloaded, StoreError.fenced, StoreError.closed:
            return .notCommitted
        case StoreError.unavailable, StoreError.timedOut, is CancellationError:
            logger.warning("request refused: the store did not answer", metadata: ["error": "\(error)"])
            return .serviceUnavailable
        case StoreError.refused(sqlState: "53100", message: _):
            logger.warning("request refused: Postgres's disk is full")
            return .serviceUnavailable
        case StoreError.constraint("login_ended", _):
            return .unauthorized
        case StoreError.constraint("account_locked", _):
            return .accountLocked
        case StorageError.full:
            return .diskFull
        case StorageError.unavailable(let reason):
            logger.warning("request refused: the file storage did not answer", metadata: ["error": "\(reason)"])
            return .serviceUnavailable
        case ChannelError.inputClosed:
            // The client is gone, and hears no answer.
            logger.debug("a request was cut off")
            return APIError(status: 400, code: 0, message: "400: Bad Request")
        default:
            logger.error("request failed", metadata: ["error": "\(String(reflecting: error))"])
            return .internalFailure
        }
    }
}
