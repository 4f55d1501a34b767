import FluxAPI
import FluxCluster
import FluxCore
import HTTPTypes

/// What a handler answers to an incoming request.
struct IncomingResponse: WireStruct, Equatable {
    private var status: UInt32 = 204
    private var isJSON = false
    private var body: [UInt8] = []

    /// The answer of a handler that returns nothing.
    init() {}

    init(_ arguments: CallArguments) throws(CallFailure) {
        let given = arguments["body"]
        status = UInt32(try arguments.number("status", or: given == .none ? 204 : 200, in: 200...599))
        guard status / 100 != 3 else { throw CallFailure("status cannot be that of a redirect") }
        guard let given, status != 204, status != 205 else { return }
        (isJSON, body) = given.stringValue.map { (false, Array($0.utf8)) } ?? (true, given.encoded())
        guard body.count <= PluginLimits.incomingResponseBytes else {
            throw CallFailure("body must have at most \(PluginLimits.incomingResponseBytes >> 10) KiB")
        }
    }

    /// It comes from our origin, so no browser may take it for a page or a script.
    var http: APIResponse {
        let status = Int(status)
        var response = body.isEmpty ? APIResponse(status: status) : APIResponse.json(body, status: status)
        response.headers[.contentType] = isJSON ? "application/json" : "text/plain; charset=utf-8"
        response.headers[.xContentTypeOptions] = "nosniff"
        response.headers[.contentSecurityPolicy] = "default-src 'none'; sandbox"
        response.headers[.cacheControl] = "no-store"
        return response
    }
}
