/// One subject of the API: its routes and its background jobs. `NodeEdge+Features.swift` lists those of a node.
public protocol Feature: Sendable {
    /// Groups the routes in the OpenAPI document.
    var tag: String { get }
    @RouteBuilder var routes: [Route] { get }
    /// They start before the client port opens, and stop after it has closed.
    var jobs: [Job] { get }
}

extension Feature {
    public var jobs: [Job] { [] }
}
