import FluxCluster
import FluxCommands
import FluxCore
import FluxRealtime
import FluxSecurity
import NIOCore

/// Finds out who a token belongs to. The API's accounts implement it.
public protocol GatewayAuthenticator: Sendable {
    /// - Parameter token: a bot token or an access token, without the name of a scheme in front.
    /// - Returns: nil when it is not valid (any more): the connection is closed with 4004.
    /// - Throws: when it could not be found out now: the connection is closed resumably.
    func identity(forToken token: String) async throws -> GatewayIdentity?
}

/// Settings of the gateway.
public struct GatewayConfiguration: Sendable {
    /// The origin that people's pages come from, `https://chat.example`: a cookie from another one does not count.
    public var publicOrigin: PublicOrigin
    /// The heartbeat interval that HELLO announces. At most 55 s (protocol 7.4).
    public var heartbeatInterval = TimeAmount.milliseconds(41_250)
    /// How long a client may take to IDENTIFY.
    public var identifyTimeout = TimeAmount.seconds(30)
    /// Bytes that may wait for a client which does not read. Beyond, its connection is closed; its session can resume.
    public var unsentByteLimit = 1 << 20
    /// Bytes that may wait for all clients together. Each loop has an equal share, and closes connections beyond it (``SendBudget``).
    public var sendMemory = 256 << 20
    /// How long events wait for others.
    public var pace = Pace()
    /// Whether connections from an address are refused.
    public var isBanned: @Sendable (ClientAddress) -> Bool = { _ in false }
    /// The limit on a connection's payloads; asked for when it opens.
    public var payloadLimit: @Sendable () -> RateWindow.Rule = { GatewayConnectionState.Limits().payloads }
    /// Whether a login is known to have ended. Its connections then get no session, and are closed at their next frame.
    package var hasEnded: @Sendable (LoginID) -> Bool = { _ in false }
    /// Whether the node opens so many sessions that busy connections should be written to less often. Called on the loops.
    package var isOpeningMany: @Sendable () -> Bool = { false }
    /// HELLO's `server` (protocol 10.11). Called on the loops.
    package var serverInfo: @Sendable () -> JSON = { .null }
    package var slowRequests = SlowRequestObserver.none
    /// Answers a request over the socket (protocol 10.9). It is called on the connection's loop, and completes there.
    package var respond:
        @Sendable (
            JSON, Caller, RequestTrace, any EventLoop, @escaping @Sendable (Result<CommandReply, APIError>) -> Void
        ) -> Void = {
            _, _, _, _, completion in completion(.failure(.notFound))
        }

    public init(publicOrigin: String) {
        self.publicOrigin = PublicOrigin(url: publicOrigin)
    }
}

/// The gateway of a node: what its connections share. One instance serves all listeners of the node.
public final class Gateway: Sendable {
    let configuration: GatewayConfiguration
    let sessions: any SessionService
    let authenticator: any GatewayAuthenticator
    /// Of every client, from the first request on.
    let connections = OpenChannels()
    private let loops: [ObjectIdentifier: GatewayLoop]

    /// - Parameter mesh: the loops that connections live on; the server's event loop group must be the same.
    public init(
        configuration: GatewayConfiguration, mesh: LoopMesh, sessions: any SessionService,
        authenticator: any GatewayAuthenticator
    ) {
        self.configuration = configuration
        self.sessions = sessions
        self.authenticator = authenticator
        loops = Dictionary(
            uniqueKeysWithValues: mesh.executors.map { executor in
                (
                    ObjectIdentifier(executor.eventLoop),
                    GatewayLoop(
                        executor: executor, mesh: mesh, pace: configuration.pace,
                        sendMemory: configuration.sendMemory / mesh.executors.count,
                        isOpeningMany: configuration.isOpeningMany)
                )
            })
    }

    /// After the port has closed: returns when no client is connected. Each is told to come back and then given time to hear
    /// the close of its connection; who takes longer than `timeout` is cut off.
    public func connectionsEnded(within timeout: TimeAmount) async {
        await connections.end(within: timeout)
    }

    /// The handler of a new connection.
    /// - Returns: nil when the loop is none of the mesh.
    func makeHandler(_ upgrade: GatewayUpgrade, on eventLoop: any EventLoop) -> (any ChannelHandler)? {
        if WebSocketHandshake.isVoice(upgrade.uri) { return VoiceHandler(upgrade: upgrade) }
        return loops[ObjectIdentifier(eventLoop)].map { GatewayHandler(gateway: self, loop: $0, upgrade: upgrade) }
    }
}
