import FluxCore
import HTTPTypes
import Hummingbird
import NIOCore

/// One request to one route, with total accessors for what clients put into it.
public struct APIRequest: Sendable {
    /// The request as it came, its path below `/api` whichever prefix it had.
    public let http: Request
    /// Address, captured segments, logger.
    public let context: FluxRequestContext
    /// Who calls; nil on routes for anyone.
    public let credential: Credential?
    /// The parameters after the `?`.
    public let query: QueryParameters
    /// For limits that only the handler can apply.
    let limits: RateLimitGate
    /// The checks of access that have passed so far, and that a slow body must not outlast.
    private var accessChecks: [@Sendable () async throws -> Void] = []

    /// Makes the request that a route handles.
    init(http: Request, context: FluxRequestContext, credential: Credential?, limits: RateLimitGate) {
        self.http = http
        self.context = context
        self.credential = credential
        self.limits = limits
        query = QueryParameters(http.uri.query).upgraded(from: context.version)
    }

    /// Who calls. On a route for anyone, which has no caller, this throws 401.
    public var caller: Credential {
        get throws(APIError) {
            guard let credential else { throw .unauthorized }
            return credential
        }
    }

    /// The request with a check of access that runs again once the body is here, because the sender decides how long that takes (I7).
    /// Checks that an actor makes with its change need none of this.
    func rechecking(_ check: @escaping @Sendable () async throws -> Void) -> APIRequest {
        var request = self
        request.accessChecks.append(check)
        return request
    }

    /// Runs those checks again. Reading the body as JSON does so by itself.
    func recheckAccess() async throws {
        for check in accessChecks { try await check() }
    }

    /// Counts the request at a bucket of addresses, for what only its body shows. Throws 429 beyond the limit.
    func admit(to bucket: RateLimitBucket) async throws {
        if let seconds = await limits.refuses(bucket, context.clientAddress) {
            throw APIError.rateLimited(retryAfter: seconds)
        }
    }

    /// A captured segment, percent-decoded. 400/50035 if it does not decode.
    public func text(_ name: String) throws(APIError) -> String {
        guard let raw = context.parameters[name[...]], let text = PercentEncoding.decode(raw), !text.utf8.contains(0)
        else {
            throw .form([name], code: "BASE_TYPE_BAD_LENGTH", message: "Not a valid path segment.")
        }
        var limits = CharacterLimits()
        try limits.check(text, at: [name])
        return text
    }

    /// A captured segment that must be an id. 400/50035 if it is none.
    public func id(_ name: String) throws(APIError) -> Snowflake {
        guard let id = Snowflake(try text(name)) else {
            throw .form(["\(name)_id"], code: "NUMBER_TYPE_COERCE", message: "Value is not a snowflake.")
        }
        return id
    }

    /// A captured segment that is a user's id, or `@me` for the caller's own.
    public func userID(_ name: String = "user") throws(APIError) -> UserID {
        try text(name) == "@me" ? try caller.userID : try id(name)
    }

    /// The reason for the audit log: percent-decoded, without NUL, at most 512 characters, nil if absent or empty.
    public var auditLogReason: String? { auditLogReason(or: .null) }

    /// The same. Before version 10 it may also stand in the query or in the body.
    func auditLogReason(or body: JSON) -> String? {
        let header = http.headers[.auditLogReason].map { PercentEncoding.decode($0) ?? $0 }
        let parameter = context.version.takesReasonParameter ? query["reason"] ?? body["reason"]?.stringValue : nil
        guard let given = header ?? parameter else { return nil }
        let text = given.unicodeScalars.lazy.filter { $0 != "\0" }
        let reason = String(String.UnicodeScalarView(text.prefix(512)))
        return reason.isEmpty ? nil : reason
    }

    /// The body as JSON; nil if there is none. 413/40005 beyond the limit, which is 1 MiB where nothing is said; 400/50109
    /// if it is neither JSON nor the fields of a form; 400/50035 beyond the other limits of protocol 3.7.
    public func optionalJSON(limit: Int = BodyCollector.jsonLimit) async throws -> JSON? {
        var limits = JSONLimits.request
        limits.bytes = limit
        return try await body(limits, total: limit)
    }

    /// The body as JSON; an absent one counts as `{}`, because libraries leave empty bodies out.
    public func json(limit: Int = BodyCollector.jsonLimit) async throws -> JSON {
        try await optionalJSON(limit: limit) ?? .object(JSONObject())
    }

    /// As `json()`, with limits of the route's own.
    func json(limits: JSONLimits) async throws -> JSON {
        try await body(limits, total: limits.bytes) ?? .object(JSONObject())
    }

    /// As `json()`, with room for pictures in these members. The rest of the body has its usual limit.
    public func json(pictures keys: [String]) async throws -> JSON {
        var limits = JSONLimits.request
        limits.pictureKeys = keys
        return try await body(limits, total: ImageStore.bodyLimit) ?? .object(JSONObject())
    }

    private func body(_ limits: JSONLimits, total: Int) async throws -> JSON? {
        let bytes = try await BodyCollector.collect(http, limit: total)
        try await recheckAccess()
        guard bytes.readableBytes > 0 else { return nil }
        do throws(APIError) {
            return context.version.upgraded(body: try JSON.parse(input: bytes.readableBytesView, limits: limits))
        } catch {
            guard error == .notJSON, contentType == Route.formType else { throw error }
            return context.version.upgraded(body: try FormFields.body(ofQuery: Array(buffer: bytes), limits: limits))
        }
    }

    /// The media type of the body in lower case, without parameters.
    public var contentType: String? {
        http.headers[.contentType].map { header in
            // No type is longer (RFC 6838, 4.2), and dropping blanks can join runs of combining marks.
            let type = header.utf8.prefix(255).prefix { $0 != UInt8(ascii: ";") }
            return String(decoding: type.filter { $0 != 0x20 && $0 != 0x09 }, as: UTF8.self).lowercased()
        }
    }
}
