import FluxAPI
import FluxCommands
import FluxOutgoing
import NIOCore

/// Everything that can be set on a node, with its defaults.
///
/// The defaults below are the only place where they stand: the schema, the reference file in `cluster-config/` and
/// `flux config print` read them from here. What each key means, its type and its range stand in
/// ``ConfigurationSchema``.
public struct NodeConfiguration: Sendable, Equatable {
    /// The node's name in its cluster; nil stands for the machine's host name.
    public var name: String?
    /// Where people and bots connect (HTTP and WebSocket).
    public var listen = Endpoint(host: "127.0.0.1", port: 8080)
    /// Where other nodes connect.
    public var clusterListen = Endpoint(host: "127.0.0.1", port: 7400)
    /// Where other nodes are told to connect; nil stands for `clusterListen`.
    public var clusterAdvertise: Endpoint?
    /// The node's share of the slots, against the others' (1 to 100).
    public var clusterWeight = 1
    /// Whether the cluster's version stays as it is when all nodes have a newer one.
    public var holdsClusterVersion = false
    /// Where metrics, health and the admin API are served.
    public var adminListen = Endpoint(host: "127.0.0.1", port: 9400)
    /// The directory of everything that the node keeps on disk.
    public var dataDirectory = "data"
    /// The origin by which clients reach the server, without a trailing slash; nil stands for `listen`.
    public var publicURL: String?
    /// Peers whose `X-Forwarded-For` is believed.
    public var trustedProxies: [String] = []
    /// Private networks that addresses given by users may lead to.
    public var outgoingAllowedNetworks: [String] = []
    /// The proxy for requests to other servers. It may hold a password.
    var outgoingProxyURL: Secret?
    var outgoingProxyFile: String?
    /// The hosts that are reached without the proxy.
    var outgoingProxyExceptions = OutgoingProxy.loopback
    /// Whether the node fetches the outside pictures of embeds for their readers.
    public var proxiesImages = true
    /// Whether guilds may publish channels for visitors.
    public var allowsPublicPages = false
    /// Who may create guilds.
    public var guildCreation = GuildCreation.everyone
    /// How long a deleted channel, thread or role can be restored.
    public var restorePeriod = Duration.seconds(7 * 86_400)
    /// Event loops; nil stands for one per core.
    public var loops: Int?
    /// A loop's index is one byte between nodes, and one bit of a `LoopSet`.
    static let maximumLoops = 256
    /// The event loops that the node runs on this machine.
    package var loopCount: Int { loops ?? min(System.coreCount, Self.maximumLoops) }

    /// Postgres.
    public var database = Database()
    /// TLS on the client port.
    public var tls = TLS()
    /// Files that people upload.
    public var storage = Storage()
    /// The web client.
    public var web = Web()
    /// Bounds on what one client or one node may use.
    public var limits = Limits()
    /// Rate limits, protocol section 3.6.
    public var rateLimits = RateLimits()
    /// Accounts and tokens.
    public var authentication = Authentication()
    /// The OpenID provider and the mail server.
    public var signIn = SignInSettings()
    /// The media port.
    public var voice = VoiceSettings()
    /// Link previews.
    public var previews = Previews()
    package var secrets = SecretsSettings()
    package var backup = BackupSettings()
    /// The GIF provider.
    public var gifs = GIFSettings()
    public var discord = DiscordSettings()
    /// The time between two rounds of the node's own checks.
    package var alertInterval = Duration.seconds(60)
    /// Log output.
    public var logging = LogSettings()

    /// The defaults.
    public init() {}
}

extension NodeConfiguration {
    /// Where Postgres is and how many connections the node holds to it.
    public struct Database: Sendable, Equatable {
        /// A `postgres://` URL; nil: the node starts a private Postgres in its data directory.
        public var url: Secret?
        /// A file whose content is the URL.
        public var urlFile: String?
        /// Connections for reads and control writes; nil: by the number of loops.
        public var connections: Int?
        /// Write-behind lanes, each with a connection of its own; nil: by the number of loops.
        public var lanes: Int?
        /// Whether a server without `fsync` or `full_page_writes` is accepted.
        public var allowsFsyncOff = false
    }

    /// Whether and as whom the node fetches the links in messages.
    public struct Previews: Sendable, Equatable {
        public var isEnabled = true
        /// Many sites send their Open Graph tags only to a client that calls itself a bot.
        public var userAgent = "Mozilla/5.0 (compatible; Fluxbot/1.0)"

        /// The defaults.
        public init() {}
    }

    /// The certificate of the client port: from two files, by ACME, or none.
    public struct TLS: Sendable, Equatable {
        /// PEM file: the certificate and its chain.
        public var certificate: String?
        /// PEM file: the private key.
        public var key: String?
        public var usesKernel = false
        /// Where plain HTTP is redirected; nil stands for port 80 with ACME, and for nowhere without.
        public var httpListen: Endpoint?
        public var acme = ACMESettings()

        /// Whether the client port speaks TLS.
        package var isEnabled: Bool { certificate != nil || acme.isEnabled }

        /// No TLS.
        public init() {}
    }

    /// Where uploaded files are kept.
    public struct Storage: Sendable, Equatable {
        /// The kinds of storage.
        public enum Kind: String, Sendable, CaseIterable {
            /// A directory on this machine, or shared by all nodes.
            case directory
            /// An S3-compatible object store.
            case s3
        }

        /// Which of the two is used.
        public var kind = Kind.directory
        /// The directory; nil stands for `files` in the data directory.
        public var directory: String?
        /// Disk space that uploads leave for Postgres; nil stands for a share of the disk.
        public var keepFreeBytes: Int?
        /// How long deleted files stay in the storage.
        public var eraseDelay = Duration.zero
        /// Disk space for resized and outside pictures.
        public var imageCacheBytes = 1 << 30
        /// The object store.
        public var s3 = S3()

        /// The defaults.
        public init() {}

        /// An S3-compatible object store, requests signed with Signature Version 4.
        public struct S3: Sendable, Equatable {
            /// The service's URL.
            public var endpoint: String?
            /// The bucket.
            public var bucket: String?
            /// The region that goes into the signature.
            public var region = "us-east-1"
            /// The bucket in the path instead of in the host name.
            public var pathStyle = true
            /// The access key's id.
            public var accessKey: Secret?
            /// A file with the access key's id.
            public var accessKeyFile: String?
            /// The secret key.
            public var secretKey: Secret?
            /// A file with the secret key.
            public var secretKeyFile: String?

            /// The defaults.
            public init() {}
        }
    }

    /// The web client that the node serves.
    public struct Web: Sendable, Equatable {
        /// The directory of its build; nil: where an installation or a checkout has it.
        public var directory: String?
        /// The name of the installed app; nil: the server's domain.
        public var name: String?
        /// The path of its icon; nil: that of the build.
        public var icon: String?
        /// The accent and the background for people who have chosen none. The default is the client's own pair.
        public var colors = "2746d0/ffffff"

        /// The defaults.
        public init() {}
    }

    /// Bounds. Sizes are in bytes.
    public struct Limits: Sendable, Equatable {
        /// Unicode scalar values of a message's text.
        public var messageLength = 2_000
        /// Bytes of one uploaded file.
        public var attachmentBytes = 25 << 20
        /// Events that a session keeps for a RESUME.
        public var replayEvents = 4_096
        /// Bytes that a session keeps for a RESUME.
        public var replayBytes = 8 << 20
        /// Bytes that all sessions of the node keep for a RESUME.
        public var replayMemory = MemoryBudget.percent(10)
        /// Bytes waiting for one connection at which it is closed resumably.
        public var slowConsumerBytes = 2 << 20
        /// Bytes that may wait for all connections of the node.
        public var sendMemory = MemoryBudget.percent(5)
        /// How long a connection without a request is kept.
        public var httpIdle = Duration.seconds(150)
        /// How long a session outlives its connection.
        public var sessionResume = Duration.seconds(120)
        /// How long an idle actor stays in memory.
        public var passivation = Duration.seconds(600)
    }

    /// The values of `guilds.creation`.
    public enum GuildCreation: String, Sendable, CaseIterable {
        case everyone
        /// Administrators, and the accounts that they allow.
        case restricted
    }

    /// Accounts.
    public struct Authentication: Sendable, Equatable {
        /// Who may make an account.
        public enum Registration: String, Sendable, CaseIterable {
            /// Anybody.
            case open
            /// Only people who bring an invite to a guild.
            case invitation
            /// People whom an administrator approves.
            case approval
            /// Nobody but the administrator.
            case closed
        }

        /// Who may make an account; nil if the operator has not chosen.
        public var registration: Registration?
    }

    /// The settings for the log's content and format.
    public struct LogSettings: Sendable, Equatable {
        /// Levels, from chatty to silent.
        public enum Level: String, Sendable, CaseIterable {
            case trace, debug, info, notice, warning, error, critical
        }
        /// Forms of a line.
        public enum Format: String, Sendable, CaseIterable {
            /// For people.
            case text
            /// One JSON object a line.
            case json
        }

        /// The lowest level that is written.
        public var level = Level.info
        /// The form of a line.
        public var format = Format.text
        /// A request that takes this long is logged.
        public var slowRequest = Duration.seconds(1)

        /// The defaults.
        public init() {}
    }

    /// The limits of protocol section 3.6.
    public struct RateLimits: Sendable, Equatable {
        /// Off for load tests.
        public var enabled = true
        /// All calls of one credential together.
        public var global = RateLimitConfiguration.defaultGlobal
        /// Payloads of one gateway connection.
        public var gateway = RateWindow.Rule(tokens: 120, seconds: 60)
        /// Presence updates of one gateway connection.
        public var presence = RateWindow.Rule(tokens: 5, seconds: 20)

        private var buckets = RateLimitConfiguration.defaultRules

        /// The allowance of an API bucket.
        public subscript(bucket: RateLimitBucket) -> RateWindow.Rule {
            get { buckets[bucket] ?? global }
            set { buckets[bucket] = newValue }
        }

        /// The same in the API's terms.
        public var forAPI: RateLimitConfiguration {
            RateLimitConfiguration(isOn: enabled, global: global, rules: buckets)
        }
    }
}
