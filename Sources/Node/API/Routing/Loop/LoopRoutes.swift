import FluxCore
import FluxSecurity
import HTTPTypes
import NIOCore
import NIOHTTP1

/// Recognises the requests that are answered on their connection's loop, without a task.
///
/// It takes only the usual form of a request, from a caller whose credential is in memory and who may call the route. It leaves
/// all others to the router, before it has counted or changed anything. So refusals of a request's form are made only there.
package final class LoopRoutes: Sendable {
    /// A route with a `LoopHandler`.
    final class Entry: Sendable {
        let route: Route
        let handler: Route.LoopHandler
        let method: HTTPMethod
        let priority: ReadPriority?
        /// The route's name in metrics and logs.
        let pattern: String
        /// Of the captured segments.
        let names: [String]
        let successes: RequestMetrics
        /// The path's bytes before, between and after the captured segments.
        private let literals: [[UInt8]]

        init?(_ route: Route) {
            guard let handler = route.loopHandler else { return nil }
            (self.route, self.handler, priority) = (route, handler, route.readPriority)
            method = HTTPMethod(rawValue: route.method.rawValue)
            pattern = "/api" + route.path
            successes = RequestMetrics(route: pattern, method: route.method.rawValue, status: 200)
            let parts = ("/api/v10" + route.path).split(omittingEmptySubsequences: false) { $0 == "{" || $0 == "}" }
            literals = stride(from: 0, to: parts.count, by: 2).map { Array(parts[$0].utf8) }
            names = stride(from: 1, to: parts.count, by: 2).map { String(parts[$0]) }
        }

        /// The ids and the query of a request's target; nil if that is another route's.
        func match(_ target: [UInt8]) -> (ids: [Snowflake], query: [UInt8])? {
            var (ids, position) = ([Snowflake](), 0)
            for literal in literals {
                if position > 0 {
                    let start = position
                    while position < target.count, target[position] &- UInt8(ascii: "0") < 10 { position += 1 }
                    guard let id = Snowflake(String(decoding: target[start..<position], as: UTF8.self)) else {
                        return nil
                    }
                    ids.append(id)
                }
                guard target[position...].starts(with: literal) else { return nil }
                position += literal.count
            }
            if position == target.count { return (ids, []) }
            return target[position] == UInt8(ascii: "?") ? (ids, Array(target[(position + 1)...])) : nil
        }
    }

    /// A request with one of these needs the router.
    private static let unusualHeaders = ["expect", "transfer-encoding", "upgrade", "x-audit-log-reason"]

    let services: Services
    let commands: LoopCommands
    let authenticator: any Authenticator
    let configuration: APIResponder.Configuration
    let date = HTTPDate()
    private let entries: [Entry]

    package init(
        _ routes: [Route], services: Services, commands: LoopCommands, authenticator: any Authenticator,
        configuration: APIResponder.Configuration
    ) {
        entries = routes.compactMap(Entry.init)
        (self.services, self.commands) = (services, commands)
        (self.authenticator, self.configuration) = (authenticator, configuration)
    }

    /// Begins an exchange, or returns nil if the request is the router's.
    package func exchange(_ head: HTTPRequestHead, from client: ClientAddress, id: RequestID) -> LoopExchange? {
        let target = Array(head.uri.utf8)
        for entry in entries where entry.method == head.method {
            guard let (ids, query) = entry.match(target) else { continue }
            guard !Self.unusualHeaders.contains(where: head.headers.contains(name:)), !configuration.isBanned(client),
                let credential = authenticator.remembered(head)
            else { return nil }
            do {
                let parameters = Parameters(query: QueryParameters(bytes: query), names: entry.names, ids: ids)
                try entry.route.check(credential, user: nil)
                try parameters.query.checkLimits()
                return try LoopExchange(
                    entry.handler(parameters), in: parameters.id("channel"), of: entry, self, head, credential, id: id)
            } catch {
                return nil
            }
        }
        return nil
    }

    private struct Parameters: RouteParameters {
        let query: QueryParameters
        let names: [String]
        let ids: [Snowflake]

        func id(_ name: String) throws(APIError) -> Snowflake {
            guard let index = names.firstIndex(of: name) else { throw .notFound }
            return ids[index]
        }
    }
}
