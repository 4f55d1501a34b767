import FluxAPI

/// Every key of a node's configuration, in the order of the reference file.
///
/// Reading, refusing, printing and the reference file in `cluster-config/` all come from this table.
public enum ConfigurationSchema {
    /// A group of keys below one name.
    struct Section: Sendable {
        /// The name with which its keys' paths begin; empty for the top level.
        let name: String
        /// A summary of the group.
        let summary: String
        let keys: [ConfigurationKey]
    }

    /// All keys.
    public static let keys: [ConfigurationKey] = sections.flatMap(\.keys)

    static let sections: [Section] = [
        Section(name: "", summary: "The node itself.", keys: node),
        Section(name: "database", summary: "Postgres.", keys: database),
        Section(
            name: "tls",
            summary: "TLS on the client port: by ACME, or from two files that are reloaded when they change.",
            keys: tls + acme),
        Section(name: "storage", summary: "Where uploaded files are stored.", keys: storage),
        Section(name: "secrets", summary: "The master key of the secrets in Postgres.", keys: secrets),
        Section(name: "backup", summary: "Scheduled and encrypted backups.", keys: backup),
        Section(name: "web", summary: "The web client, which is served at the root of the client port.", keys: web),
        Section(name: "guilds", summary: "Communities.", keys: guilds),
        Section(name: "public_pages", summary: "Channels that visitors read without an account.", keys: publicPages),
        Section(name: "voice", summary: "Voice, camera and screen share.", keys: voice),
        Section(name: "limits", summary: "Limits on what one client or one node may use.", keys: limits),
        Section(
            name: "rate_limits",
            summary: "Tokens / seconds of each bucket, per credential and channel or guild.", keys: rateLimits),
        Section(
            name: "auth", summary: "Accounts. Access tokens expire after 15 minutes, logins after 30 days without use.",
            keys: authentication + provider),
        Section(name: "mail", summary: "Mail that verifies addresses and resets passwords.", keys: mail),
        Section(name: "push", summary: "Push notifications.", keys: push),
        Section(name: "gifs", summary: "The search of the GIF picker.", keys: gifs),
        Section(name: "discord", summary: "The server that guilds move from by a bot token.", keys: discord),
        Section(name: "outgoing", summary: "Requests that the node makes to other servers.", keys: outgoing),
        Section(name: "previews", summary: "Link previews.", keys: previews),
        Section(name: "alerts", summary: "Messages that tell administrators of the server's problems.", keys: alerts),
        Section(name: "logging", summary: "What is written to standard error.", keys: logging),
    ]

    private static let node: [ConfigurationKey] = [
        ConfigurationKey(
            "name", optional: .nodeName, \.name,
            "The node's name, unique in its cluster. Default: the machine's host name."),
        ConfigurationKey(
            "listen", .endpoint, \.listen,
            "Where people and bots connect, HTTP and WebSocket on one port. 0.0.0.0:8080 or [::]:8080 serves every interface."
        ),
        ConfigurationKey(
            "cluster_listen", .endpoint, \.clusterListen,
            "Where the other nodes of the cluster connect. With several machines, it must not be 127.0.0.1."),
        ConfigurationKey(
            "cluster_advertise", optional: .endpoint, \.clusterAdvertise,
            "The address advertised to other nodes, for use with 0.0.0.0 or port forwarding. Default: "
                + "cluster_listen."),
        ConfigurationKey(
            "cluster_weight", .number(1...100), \.clusterWeight,
            "This node's share of the load, relative to the others: one with 2 gets twice as many guilds and "
                + "people as one with 1."),
        ConfigurationKey(
            "hold_cluster_version", .flag, \.holdsClusterVersion,
            "Keeps the cluster's version from rising after an upgrade, so that you can go back to the previous release. "
                + "New features stay off meanwhile."),
        ConfigurationKey(
            "admin_listen", .endpoint, \.adminListen,
            "Where /metrics, /livez, /readyz and the admin API are served. Only root and the node's user can use that API without a token."
        ),
        ConfigurationKey(
            "data_dir", .path, \.dataDirectory,
            "The directory for keys, files and the private Postgres. It is created if missing."),
        ConfigurationKey(
            "public_url", optional: .origin, \.publicURL,
            "The origin by which clients reach the server. It goes into links and the gateway address, and browser "
                + "requests with cookies must come from it. Default: derived from listen and tls."),
        ConfigurationKey(
            "trusted_proxies", list: .addressRange, \.trustedProxies,
            "The proxies, tunnels and CDNs whose X-Forwarded-For is trusted."),
        ConfigurationKey(
            "loops", optional: .number(1...NodeConfiguration.maximumLoops), \.loops,
            "Event loops. Default: one per core, up to 256."),
    ]

    private static let database: [ConfigurationKey] = [
        ConfigurationKey(
            "database.url", optional: .secret("a postgres:// URL"), \.database.url, secret: true,
            "Which Postgres to use. If unset, the node runs a private one in data_dir."),
        ConfigurationKey(
            "database.url_file", optional: .path, \.database.urlFile,
            "A file that contains the URL, instead of url."),
        ConfigurationKey(
            "database.connections", optional: .number(1...NodeConfiguration.Database.maximumConnections),
            \.database.connections,
            "Connections for reads and for changes that are not messages. Default: one for each loop, from 4 to 32, and fewer if Postgres has little room."
        ),
        ConfigurationKey(
            "database.lanes", optional: .number(1...NodeConfiguration.Database.maximumLanes), \.database.lanes,
            "Write-behind lanes; each uses one more connection. Default: 1 for up to two loops, otherwise one for every eight loops, from 2 to 8 as Postgres has room."
        ),
        ConfigurationKey(
            "database.allow_fsync_off", .flag, \.database.allowsFsyncOff,
            "Accepts a server with fsync or full_page_writes off. Only for storage that makes commits durable by "
                + "itself, such as Neon's. Elsewhere a power failure can then destroy the database."),
    ]

    private static let tls: [ConfigurationKey] = [
        ConfigurationKey("tls.cert", optional: .path, \.tls.certificate, "PEM: certificate and chain."),
        ConfigurationKey("tls.key", optional: .path, \.tls.key, "PEM: private key."),
        ConfigurationKey(
            "tls.kernel", .flag, \.tls.usesKernel,
            "Lets Linux encrypt the output of TLS 1.3 connections, if the tls kernel module is available."),
        ConfigurationKey(
            "tls.http_listen", optional: .endpoint, \.tls.httpListen,
            "Where plain HTTP is redirected to HTTPS and ACME challenges are answered. Default: with ACME, port 80 of "
                + "listen's host."),
    ]

    private static let storage: [ConfigurationKey] = [
        ConfigurationKey("storage.kind", .choice(), \.storage.kind, "A directory, or an S3-compatible store."),
        ConfigurationKey(
            "storage.directory", optional: .path, \.storage.directory,
            "For kind directory. Default: files in data_dir. Nodes copy missing files from each other."),
        ConfigurationKey(
            "storage.keep_free", optional: .size(0...(1 << 50)), \.storage.keepFreeBytes,
            "Disk space that uploads leave for Postgres. Default: a tenth of the disk, at most 1 GiB."),
        ConfigurationKey(
            "storage.erase_delay", .duration(.zero ... .seconds(365 * 86_400)), \.storage.eraseDelay,
            "How long deleted files stay in the storage, for a point-in-time recovery. They are not served."),
        ConfigurationKey(
            "storage.image_cache", .size((64 << 20)...(64 << 30)), \.storage.imageCacheBytes,
            "Disk space in data_dir for resized and outside pictures."),
        ConfigurationKey(
            "storage.s3.endpoint", optional: .serviceURL, \.storage.s3.endpoint,
            "The endpoint URL, for example https://s3.eu-central-1.amazonaws.com."),
        ConfigurationKey("storage.s3.bucket", optional: .text("a bucket's name"), \.storage.s3.bucket, "The bucket."),
        ConfigurationKey(
            "storage.s3.region", .text("a region's name"), \.storage.s3.region,
            "The region that requests are signed for; auto for R2."),
        ConfigurationKey(
            "storage.s3.path_style", .flag, \.storage.s3.pathStyle, "Put the bucket in the path, not in the host name."),
        ConfigurationKey(
            "storage.s3.access_key", optional: .secret("an access key id"), \.storage.s3.accessKey, secret: true,
            "The access key's id."),
        ConfigurationKey(
            "storage.s3.access_key_file", optional: .path, \.storage.s3.accessKeyFile,
            "A file that contains it, instead of access_key."),
        ConfigurationKey(
            "storage.s3.secret_key", optional: .secret("a secret access key"), \.storage.s3.secretKey, secret: true,
            "The secret key."),
        ConfigurationKey(
            "storage.s3.secret_key_file", optional: .path, \.storage.s3.secretKeyFile,
            "A file that contains it, instead of secret_key."),
    ]

    private static let web: [ConfigurationKey] = [
        ConfigurationKey(
            "web.directory", optional: .path, \.web.directory,
            "The build of the web client; it is read once, at startup. Default: ../share/flux/web beside the program, or "
                + "web/dist of the checkout that the program was built or is run in."),
        ConfigurationKey(
            "web.name", optional: .text("a name"), \.web.name,
            "The name of the installed app. Default: the domain of public_url, or Flux."),
        ConfigurationKey(
            "web.icon", optional: .path, \.web.icon,
            "The icon of the installed app: a square PNG of 192 to 1024 pixels, up to 1 MiB."),
        ConfigurationKey(
            "web.colors", .colors, \.web.colors,
            "The accent and the background for people who have not chosen their own."),
    ]

    private static let guilds: [ConfigurationKey] = [
        ConfigurationKey(
            "guilds.creation", .choice(), \.guildCreation,
            "Who may create guilds. Restricted means administrators and the accounts that they allow."),
        ConfigurationKey(
            "guilds.restore_period", .duration(.zero ... .seconds(7 * 86_400)), \.restorePeriod,
            "How long an owner can restore a deleted guild, channel, thread or role. A change applies to later deletions."
        ),
    ]

    private static let publicPages: [ConfigurationKey] = [
        ConfigurationKey(
            "public_pages.enabled", .flag, \.allowsPublicPages,
            "Whether guilds may publish forums and announcement channels on the web.")
    ]

    private static let limits: [ConfigurationKey] = [
        ConfigurationKey(
            "limits.message_length", .number(1...16_000), \.limits.messageLength,
            "Maximum characters (Unicode scalar values) in a message."),
        ConfigurationKey(
            "limits.attachment_size", .size((1 << 10)...(4 << 30)), \.limits.attachmentBytes,
            "Maximum size of an uploaded file."),
        ConfigurationKey(
            "limits.replay_events", .number(64...1_000_000), \.limits.replayEvents,
            "Events that a session buffers so that its client can resume."),
        ConfigurationKey(
            "limits.replay_bytes", .size((64 << 10)...(1 << 30)), \.limits.replayBytes,
            "Bytes that a session buffers so that its client can resume."),
        ConfigurationKey(
            "limits.replay_memory", .memory, \.limits.replayMemory,
            "Total buffer size of all sessions on the node; the oldest events are dropped first."),
        ConfigurationKey(
            "limits.slow_consumer", .size((64 << 10)...(256 << 20)), \.limits.slowConsumerBytes,
            "Unsent bytes at which a slow client is disconnected; it may resume."),
        ConfigurationKey(
            "limits.send_memory", .memory, \.limits.sendMemory,
            "Total unsent bytes of the node's slow clients; beyond it, some are disconnected and may resume."),
        ConfigurationKey(
            "limits.http_idle", .duration(.seconds(5)...(.seconds(86_400))), \.limits.httpIdle,
            "Idle timeout of HTTP connections. Those of trusted_proxies get at least 920s, so that the proxy "
                + "closes them first."),
        ConfigurationKey(
            "limits.session_resume", .duration(.seconds(5)...(.seconds(3_600))), \.limits.sessionResume,
            "How long a session waits for its client to reconnect, and how long a guest may be without a session."),
        ConfigurationKey(
            "limits.passivation", .duration(.seconds(1)...(.seconds(86_400))), \.limits.passivation,
            "Idle time after which a guild, channel or user is unloaded from memory."),
    ]

    private static let rateLimits: [ConfigurationKey] =
        [
            ConfigurationKey(
                "rate_limits.enabled", .flag, \.rateLimits.enabled, "Off for load tests and private machines only."),
            ConfigurationKey(
                "rate_limits.global", .allowance, \.rateLimits.global, "All requests of one credential together."),
        ]
        + RateLimitBucket.allCases.map { bucket in
            ConfigurationKey(
                "rate_limits." + bucket.name, .allowance, \.rateLimits[bucket], meaning(of: bucket))
        } + [
            ConfigurationKey(
                "rate_limits.gateway", .allowance, \.rateLimits.gateway,
                "Payloads of one gateway connection, heartbeats and sends not counted."),
            ConfigurationKey(
                "rate_limits.presence", .allowance, \.rateLimits.presence,
                "Presence changes of one gateway connection."),
        ]

    private static func meaning(of bucket: RateLimitBucket) -> String {
        switch bucket {
        case .messageCreate: "Sending messages, over REST and over the gateway."
        case .messageChange: "Editing and deleting messages."
        case .bulkDelete: "Bulk deletes."
        case .reaction: "Adding and removing reactions."
        case .typing: "Typing indicators."
        case .acknowledge: "Marking channels as read."
        case .guildChange: "Changes of guilds, channels, roles and members."
        case .guildCreate: "New guilds."
        case .friendRequest: "Friend requests."
        case .applicationCreate: "New applications and bot tokens."
        case .search: "Searches."
        case .crosspost: "Messages that one announcement channel publishes."
        case .gitHubDelivery: "Deliveries from GitHub to one webhook, shown or not."
        case .soundboard: "Sounds that one person plays in a voice channel, counted by each node."
        case .register: "New accounts, per IP address, except loopback."
        case .login: "Logins, per IP address, except loopback."
        case .refresh: "Token refreshes and OAuth2 tokens, per IP address, except loopback."
        case .publicPage: "Public pages, feeds and sitemaps, per IP address, except loopback."
        case .publicFile: "Files of public pages, per IP address, except loopback."
        }
    }

    private static let authentication: [ConfigurationKey] = [
        ConfigurationKey(
            "auth.registration", optional: .choice(), \.authentication.registration,
            "Who may create an account: anyone, people with an invite to a guild, approved applicants, or no one. "
                + "Default: invitation, or open if listen and public_url are both on loopback."),
        ConfigurationKey(
            "auth.homes.enabled", .flag, \.signIn.homes.isEnabled,
            "People may sign in with their account on another Flux server. auth.registration applies to them."),
        ConfigurationKey(
            "auth.homes.allowed", list: .domain, \.signIn.homes.allowed,
            "If it is not empty, only servers in these domains may be their home."),
        ConfigurationKey(
            "auth.homes.blocked", list: .domain, \.signIn.homes.blocked, "Servers in these domains may not."),
    ]

    private static let outgoing: [ConfigurationKey] = [
        ConfigurationKey(
            "outgoing.image_proxy", .flag, \.proxiesImages,
            "Fetch the outside pictures of embeds for their readers. Off: they are links."),
        ConfigurationKey(
            "outgoing.allowed_networks", list: .addressRange, \.outgoingAllowedNetworks,
            "Private networks that URLs from users (links, bot endpoints, push services) may point to."),
        ConfigurationKey(
            "outgoing.proxy", optional: .secret("an http://, https:// or socks5:// URL"), \.outgoingProxyURL,
            secret: true, "The proxy for these requests, with an optional username and password."),
        ConfigurationKey(
            "outgoing.proxy_file", optional: .path, \.outgoingProxyFile, "A file that contains it, instead of proxy."),
        ConfigurationKey(
            "outgoing.no_proxy", list: .text("a domain, an IP address or a range"), \.outgoingProxyExceptions,
            "Hosts that are reached without the proxy. A domain includes its subdomains."),
    ]

    private static let previews: [ConfigurationKey] = [
        ConfigurationKey(
            "previews.enabled", .flag, \.previews.isEnabled,
            "Whether this node fetches the links in messages. The sites see its address."),
        ConfigurationKey(
            "previews.user_agent", .headerValue, \.previews.userAgent,
            "The User-Agent of those requests, and of plugins."),
    ]

    private static let alerts: [ConfigurationKey] = [
        ConfigurationKey(
            "alerts.interval", .duration(.milliseconds(100) ... .seconds(3_600)), \.alertInterval,
            "The time between two rounds of checks. Three rounds raise an alert.")
    ]

    private static let logging: [ConfigurationKey] = [
        ConfigurationKey(
            "logging.level", .choice(or: ["warn": .warning, "err": .error, "fatal": .critical]), \.logging.level,
            "The minimum log level."),
        ConfigurationKey(
            "logging.format", .choice(), \.logging.format, "Human-readable text, or one JSON object per line."),
        ConfigurationKey(
            "logging.slow_request", .duration(.milliseconds(1)...(.seconds(3_600))), \.logging.slowRequest,
            "A request that takes this long is logged, with what it waited for."),
    ]
}
