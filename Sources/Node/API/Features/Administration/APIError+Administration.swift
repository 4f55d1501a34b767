import FluxCore

extension APIError {
    public static let accountLocked = APIError(
        status: 403, code: 20013, message: "An administrator has locked this account.")
    /// It is no 5xx, because clients repeat those, and the sender's later messages would wait behind this one.
    static let diskFull = APIError(
        status: 413, code: 910_001, message: "The server has no room for files. Messages without files still work.")
    static let quotaReached = APIError(
        status: 413, code: 910_002, message: "Your files fill your quota. Delete some, or ask an administrator.")
    static let addressBanned = APIError(status: 403, code: 910_003, message: "Your network address is banned here.")
    static let unknownReport = APIError(status: 404, code: 910_004, message: "Unknown Report")
    static let tooManyReports = APIError(
        status: 400, code: 910_005, message: "You have made too many reports in the last 24 hours.")
    static let unknownFile = APIError(status: 404, code: 910_007, message: "Unknown File")
    static let guildCreationRestricted = APIError(
        status: 403, code: 910_019, message: "You need an administrator's permission to create a guild on this server.")

    /// An administrator's request is well formed, but cannot be carried out. The message says why.
    package static func notAdministrable(_ reason: String) -> APIError {
        APIError(status: 400, code: 910_006, message: reason)
    }
}
