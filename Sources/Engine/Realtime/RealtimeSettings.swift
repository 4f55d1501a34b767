import FluxCommands
import FluxCore

/// The part of the node's configuration that the engine needs.
public struct RealtimeSettings: Sendable {
    /// Makes the addresses of files and pictures, below `public_url` of the configuration.
    public var mediaBase: MediaBase
    /// Where clients connect and resume: `ws://` or `wss://`, without query (protocol 2).
    public var gatewayURL: String
    /// The rules in force; asked for at each use.
    public var rules: @Sendable () -> ChatRules

    /// Milliseconds that a request waits for the node that lends its caller's limits, before its own node lends itself a share.
    public var lenderTimeout: Int64 = 500
    /// When a busy channel accepts sends in batches.
    public var sendBatching = SendBatching()
    /// The node's media engine; nil where voice is off.
    public var media: (any MediaHost)?
    /// Takes the messages whose links get previews; nil where previews are off.
    public var previews: PreviewQueue?
    /// Compresses a page for the read cache. It returns nil where that is not worth it.
    package var gzip: @Sendable ([UInt8]) -> [UInt8]? = { _ in nil }

    public init(mediaBase: MediaBase, gatewayURL: String, rules: @escaping @Sendable () -> ChatRules = { ChatRules() })
    {
        self.mediaBase = mediaBase
        self.gatewayURL = gatewayURL
        self.rules = rules
    }
}
