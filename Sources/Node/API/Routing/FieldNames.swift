import HTTPTypes
import NIOHTTP1

/// Header fields that the API reads or writes and HTTPTypes has no name for.
///
/// The spellings are constants and valid tokens, so the fallback can never be taken; it is there to avoid a force unwrap.
extension HTTPField.Name {
    private static func known(_ name: String) -> HTTPField.Name { HTTPField.Name(name) ?? .server }

    static let acceptPost = known("Accept-Post")
    static let forwardedFor = known("X-Forwarded-For")
    static let auditLogReason = known("X-Audit-Log-Reason")
    static let contentTypeOptions = known("X-Content-Type-Options")
    static let crossOriginOpenerPolicy = known("Cross-Origin-Opener-Policy")
    static let permissionsPolicy = known("Permissions-Policy")
    static let pragma = known("Pragma")
    static let referrerPolicy = known("Referrer-Policy")
    static let rateLimitLimit = known("X-RateLimit-Limit")
    static let rateLimitRemaining = known("X-RateLimit-Remaining")
    static let rateLimitReset = known("X-RateLimit-Reset")
    static let rateLimitResetAfter = known("X-RateLimit-Reset-After")
    static let rateLimitBucket = known("X-RateLimit-Bucket")
    static let rateLimitScope = known("X-RateLimit-Scope")
    static let rateLimitGlobal = known("X-RateLimit-Global")
    static let rateLimitPrecision = known("X-RateLimit-Precision")
    static let retryAfter = known("Retry-After")
    static let methodOverride = known("X-HTTP-Method-Override")
    static let tusExtension = known("Tus-Extension")
    static let tusResumable = known("Tus-Resumable")
    static let tusVersion = known("Tus-Version")
    static let uploadExpires = known("Upload-Expires")
    static let uploadLength = known("Upload-Length")
    static let uploadMetadata = known("Upload-Metadata")
    static let uploadOffset = known("Upload-Offset")
    static let requestID = known("X-Request-Id")
    static let traceparent = known("traceparent")
    static let via = known("Via")
}

extension HTTPHeaders {
    /// A field's values as one, as `HTTPFields` gives them.
    func joined(_ name: String) -> String? {
        let values = self[name]
        return values.count > 1 ? values.joined(separator: ", ") : values.first
    }
}
