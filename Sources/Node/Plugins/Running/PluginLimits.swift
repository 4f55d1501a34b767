/// The limits that the node enforces. `PluginWorker` limits processor time and memory.
enum PluginLimits {
    // Of one handler.
    static let handlerSeconds = 60
    static let requests = 100
    static let fetches = 10
    static let writtenBytes = 1 << 20

    // Of one call.
    static let addressBytes = 4_096
    static let responseBytes = 2 << 20
    static let partialResponseBytes = 4 << 20
    static let fetchTime = Duration.seconds(10)
    /// For its turn at a host.
    static let fetchWait = Duration.seconds(15)
    static let redirects = 5
    static let files = 10
    /// Of all files of a message. As hexadecimal digits they fit into one call.
    static let fileBytes = 500_000
    static let keyBytes = 200
    static let valueBytes = 32 << 10
    static let pageSize = 100
    static let timerSeconds = 5 * 366 * 86_400
    static let logCharacters = 500
    static let speakers = 100
    static let screenedBytes = 64 << 10

    // Of one plugin in one guild.
    static let storedBytes = 32 << 20
    static let timers = 10_000
    /// How many plugins in a row may have made a change that a further one still hears.
    static let chainDepth: UInt8 = 3
    static let queuedEvents = 1_000
    static let queuedBytes = 4 << 20
    /// What a queue may hold even when the node's are full.
    static let guaranteedQueuedBytes = 64 << 10
    static let queuedTime = Duration.seconds(120)
    /// Of each level.
    static let logLines = 100

    // Of secret settings.
    static let secrets = 10
    static let secretCharacters = 4_096

    // Of incoming requests.
    static let incomingBytes = 1 << 20
    static let incomingResponseBytes = 64 << 10
    /// For one plugin in one guild, in ten seconds.
    static let incomingRequests = 100
    /// Until the response. GitHub gives up after ten.
    static let incomingSeconds = 9

    // Of a node.
    /// Of events and incoming requests, and as much again of uncommitted changes.
    static let allQueuedBytes = 64 << 20
    static let concurrentFetches = 32
    static let fetchCacheBytes = 32 << 20
    /// The longest time for which a response is used without asking its server.
    static let fetchFreshness = Duration.seconds(3_600)
    /// Between two requests to one host.
    static let fetchInterval = Duration.milliseconds(500)
    /// The longest time for which one `Retry-After` holds back the requests to a whole host.
    static let hostHold = Duration.seconds(600)
    static let cachedBytes = 16 << 20
    /// How many plugins are started, and how many are woken for their timers, in a second.
    static let startsPerPoll = 200
}
