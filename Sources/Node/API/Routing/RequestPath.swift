import FluxCore

/// The path of a request in the one form that routes are written in, and the version that it named.
struct RequestPath {
    /// `/api/v10/…` becomes `/api/…`, `%40me` becomes `@me`, and several slashes become one: libraries put one before each part of an
    /// address. The query stays.
    let canonical: String
    private(set) var version: APIVersion?
    /// Whether it names a version that Discord has discontinued.
    private(set) var isDiscontinued = false

    init(_ target: String) {
        let end = target.firstIndex(of: "?") ?? target.endIndex
        var path = target[..<end]
        // Foundation's search for a text costs as much as the routing.
        if zip(path.utf8, path.utf8.dropFirst()).contains(where: { $0 == UInt8(ascii: "/") && $0 == $1 }) {
            path = "/" + path.split(separator: "/").joined(separator: "/")[...]
        }
        if path.utf8.contains(UInt8(ascii: "%")) {
            let segments = path.split(separator: "/", omittingEmptySubsequences: false)
            path = segments.map { $0 == "%40me" ? "@me" : $0 }.joined(separator: "/")[...]
        }
        if path.hasPrefix("/api/") {
            var rest = path.dropFirst("/api".count)
            if rest.hasPrefix("/v") {
                let number = rest.dropFirst(2).prefix { $0 != "/" }
                version = APIVersion(number)
                isDiscontinued = ["3", "4", "5"].contains(number)
                if version != nil { rest = rest[number.endIndex...] }
            }
            path = "/api" + (version ?? .unnamed).upgraded(path: rest)
        }
        canonical = String(path + target[end...])
    }
}

extension APIError {
    static let discontinuedVersion = APIError(status: 400, code: 50041, message: "Invalid API version provided")
}
