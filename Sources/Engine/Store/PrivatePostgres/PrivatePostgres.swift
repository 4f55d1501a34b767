import CPostgres
import FluxCore
import Foundation
import Glibc
import Logging

/// A Postgres server of the node's own, for development, tests and small installations.
///
/// It is the installed server's `initdb` and `postgres`, on a Unix socket in the data directory that only this user can
/// reach, and, if asked for, on a port of the loopback with a password. It never runs as root. It is watched and started
/// again when it dies; it survives the death of the node and is adopted by the next one; `stop` stops it.
///
/// The node gives up its reserve, the file `postgres/ballast`, if less than 17 MiB are free when it starts Postgres or
/// `flux admin` deletes something, and makes it again once 128 MiB are free.
///
/// Under a node that is root, it runs as `postgres` or `nobody`, with its data in `/var/lib/flux/` if that user cannot
/// enter the data directory. It allows 100 connections more than its node may use, and at least 200.
public final class PrivatePostgres: Sendable {
    /// How a private server is set up.
    public struct Configuration: Sendable {
        /// The node's data directory; the server's files lie below it. Absolute.
        public var dataDirectory: String
        /// The port on 127.0.0.1; nil: none.
        public var port: Int?
        /// Its `max_connections`. A running server that allows fewer is restarted.
        public var maximumConnections = 200
        /// Settings over Postgres's defaults and ours.
        public var settings: [String: String] = [:]
        /// Whether this process takes descendants that lose their parent as its children, so that a server that was
        /// killed is started again whatever process 1 does. It holds for the whole process and is never taken back.
        public var adoptsOrphans: Bool
        /// Whether it prepares for a full disk: it keeps a `Ballast`, and its checkpoints need no new file.
        public var guardsAgainstFullDisk = false
        /// Nil without a continuous backup.
        package var archiving: WALArchiving?
        /// The size of a WAL file in MiB, if the server has yet to be made.
        package var segmentMegabytes = 16
        /// The server's files, if they are not the node's own.
        var staging: ServerDirectory?

        public init(dataDirectory: String, port: Int? = nil, adoptsOrphans: Bool = false) {
            self.dataDirectory = dataDirectory
            self.port = port
            self.adoptsOrphans = adoptsOrphans
        }

        /// That of a server which is being built. Nothing of it has to survive a crash, because it is synced when it is finished.
        /// It may run beside a node, on a machine with little memory.
        package func building(in directory: ServerDirectory) -> Configuration {
            var building = Configuration(dataDirectory: dataDirectory, adoptsOrphans: adoptsOrphans)
            building.staging = directory
            building.segmentMegabytes = segmentMegabytes
            building.settings = [
                "fsync": "off", "full_page_writes": "off", "wal_level": "minimal", "max_wal_senders": "0",
                "max_wal_size": "64MB", "shared_buffers": "64MB", "autovacuum": "off",
            ]
            return building
        }
    }

    /// The user and the database that are made in the server.
    static let name = "flux"
    /// The socket's name when there is no port of TCP.
    private static let defaultPort = 5432
    /// How often the free space, the waiting WAL and the log's size are checked.
    private static let checkInterval = Duration.seconds(2)

    private static let recoveryNoticeInterval = Duration.seconds(30)

    private let configuration: Configuration
    let directory: ServerDirectory
    private var user: ServerUser { directory.user }
    var place: ServerPaths { directory.place }
    let programs: ServerPrograms
    let logger: Logger
    private let supervision = Locked(Supervision())
    private let wakeup: Wakeup

    private struct Supervision {
        var isStopping = false
        var isRunning = false
        var isDiskFull = false
    }

    /// - Parameter given: the programs to run, where they are not to follow from the data.
    init(_ configuration: Configuration, programs given: ServerPrograms? = nil, logger: Logger) throws(StoreError) {
        self.configuration = configuration
        self.logger = logger
        wakeup = try Wakeup()
        directory = try Self.directory(of: configuration)
        if let given { programs = given } else { programs = try ServerPrograms.find(version: directory.version) }
    }

    static func directory(of configuration: Configuration) throws(StoreError) -> ServerDirectory {
        if let staging = configuration.staging { return staging }
        try ServerDirectory.makeDirectory(configuration.dataDirectory, mode: 0o755, of: nil)
        return try ServerDirectory(below: configuration.dataDirectory)
    }

    /// Makes the server if there is none, starts it or adopts it if it runs, and waits until it accepts connections.
    ///
    /// Throws `StoreError.cannotStart` with what is wrong and what to do.
    public static func start(_ configuration: Configuration, logger: Logger) async throws(StoreError) -> PrivatePostgres
    {
        if configuration.adoptsOrphans { Orphans.adopt() }
        let directory = try await onThread("pg-start") { () throws(StoreError) in
            let directory = try Self.directory(of: configuration)
            try directory.recoverFromInterruption()
            return directory
        }
        if directory.version == nil { try await make(directory, configuration, logger: logger) }
        return try await onThread("pg-start") { () throws(StoreError) in
            let server = try PrivatePostgres(configuration, logger: logger)
            server.releaseBallast(keeping: 0)
            try server.stopIfSettingsChange()
            try server.prepare()
            try server.launch()
            try server.createDatabase()
            server.supervision.withLock { $0.isRunning = true }
            Thread.detachNamed("pg-supervisor") { server.supervise() }
            return server
        }
    }

    private static func make(_ directory: ServerDirectory, _ configuration: Configuration, logger: Logger)
        async throws(StoreError)
    {
        logger.info("making a private Postgres in \(directory.data)")
        do {
            try await directory.rebuild { staging in
                try await onThread("pg-initdb") { () throws(StoreError) in
                    try PrivatePostgres(configuration.building(in: staging), logger: logger).initialize()
                }
            }
        } catch {
            throw error as? StoreError ?? .cannotStart("\(error)")
        }
    }

    /// Starts a server that is being built, and waits until it has replayed its WAL. It archives nothing, and is not started again
    /// if it dies.
    /// - Parameter version: the major version of Postgres, if there is no data yet. Nil: the newest.
    package static func stage(_ configuration: Configuration, version: String? = nil, logger: Logger)
        async throws(StoreError) -> PrivatePostgres
    {
        try await onThread("pg-stage") { () throws(StoreError) in
            let present = try directory(of: configuration).version
            let programs = try ServerPrograms.find(version: present ?? version)
            let server = try PrivatePostgres(configuration, programs: programs, logger: logger)
            if present == nil { try server.initialize() }
            try server.prepare()
            // As options, because those override ALTER SYSTEM.
            try server.launch(options: [
                "--options=-c archive_mode=off -c hot_standby=off -c synchronous_standby_names="
            ])
            server.supervision.withLock { $0.isRunning = true }
            try server.createDatabase()
            return server
        }
    }

    /// Throws, with what to install, unless a server's programs are there.
    public static func requirePrograms() throws(StoreError) { _ = try ServerPrograms.find(version: nil) }

    /// The connection string of a server that another process runs; nil if none does.
    public static func runningURL(_ configuration: Configuration, logger: Logger) throws(StoreError) -> String? {
        let server = try PrivatePostgres(configuration, logger: logger)
        return server.process == nil ? nil : server.url
    }

    /// The connection string over the Unix socket, for this user of this machine.
    public var url: String { url(of: PrivatePostgres.name) }

    /// The same for another database of the server.
    func url(of database: String) -> String {
        "host='\(place.sockets)' port=\(port) user=\(PrivatePostgres.name) dbname="
            + database.flatMap { "\\' ".contains($0) ? ["\\", $0] : [$0] }
    }

    /// The connection string over TCP, with its password; nil without a port.
    public var networkURL: String? {
        guard let port = configuration.port, let password else { return nil }
        return "postgres://\(PrivatePostgres.name):\(password)@127.0.0.1:\(port)/\(PrivatePostgres.name)"
    }

    /// The server's process; nil while there is none.
    public var process: Int32? { PostmasterFile.running(in: place.data)?.process }

    /// How a server is stopped, in Postgres's own words.
    public enum Shutdown: String, Sendable {
        /// Ends connections and writes everything out.
        case fast
        /// Ends at once; the next start recovers from the log. For tests.
        case immediate
    }

    /// Stops the server and its supervision.
    public func stop(_ shutdown: Shutdown = .fast) async throws(StoreError) {
        let wasRunning = supervision.withLock { supervision in
            supervision.isStopping = true
            return supervision.isRunning
        }
        wakeup.wake()
        guard wasRunning else { return }
        try await onThread("pg-stop") { [self] () throws(StoreError) in try control(stopping: shutdown) }
    }

    /// Stops the server from the calling thread, which waits: for the end of a process.
    public func stopNow(_ shutdown: Shutdown = .immediate) throws(StoreError) {
        supervision.withLock { $0.isStopping = true }
        wakeup.wake()
        try control(stopping: shutdown)
    }

    // MARK: A full disk

    /// Whether its disk had too little room at the last check.
    public var isDiskFull: Bool { supervision.withLock { $0.isDiskFull } }

    /// If the disk is full, frees the ballast, so that Postgres can commit a deletion.
    public func makeRoom() async {
        try? await onThread("pg-ballast") { [self] () throws(StoreError) in releaseBallast(keeping: 0) }
        wakeup.wake()
    }

    private var ballast: Ballast { Ballast(directory: place.root) }

    private func releaseBallast(keeping kept: Int) {
        let freed = ballast.release(keeping: kept)
        if freed > 0 { logger.warning("the disk is full: freed \(freed >> 20) MiB of ballast in \(place.root)") }
    }

    private func checkDisk(nextFill: inout ContinuousClock.Instant) {
        let isFull = ballast.isDiskFull
        if isFull, !isDiskFull { logger.error("the disk of \(place.root) is full; free space, or writes will fail") }
        supervision.withLock { $0.isDiskFull = isFull }
        guard nextFill <= .now else { return }
        nextFill = .now + .seconds(10)
        ballast.fill(for: user)
    }

    // MARK: Making

    private var port: Int { configuration.port ?? PrivatePostgres.defaultPort }

    private var password: String? {
        (try? String(contentsOfFile: place.password, encoding: .utf8))?.trimmed
    }

    /// Makes the directories around the server's data, and writes its settings.
    func prepare() throws(StoreError) {
        if place.isElsewhere, configuration.staging == nil {
            logger.notice("the private Postgres lies in \(place.root): \(user.name) cannot enter the data directory")
        }
        try makeDirectories()
        // Kubernetes's fsGroup makes it writable for the group at each mount, which Postgres refuses.
        var status = stat()
        if stat(place.data, &status) == 0, status.st_mode & 0o027 != 0 { chmod(place.data, 0o700) }
        try writeSettings()
    }

    private func makeDirectories() throws(StoreError) {
        try directory.make()
        if password?.isEmpty != false { try write(PrivatePostgres.randomPassword() + "\n", to: place.password) }
    }

    /// Makes the data, and does not sync it.
    func initialize() throws(StoreError) {
        try makeDirectories()
        let arguments = [
            "--pgdata=\(place.data)", "--username=\(PrivatePostgres.name)", "--pwfile=\(place.password)",
            "--auth-local=trust", "--auth-host=scram-sha-256", "--encoding=UTF8", "--locale=C", "--data-checksums",
            "--wal-segsize=\(configuration.segmentMegabytes)", "--no-sync",
        ]
        guard !user.hasEntry else {
            try run(programs.initdb, arguments)
            return
        }
        // Only initdb insists on a name for its user. nss_wrapper gives it one.
        let users = place.root + "/passwd"
        try write("flux:x:\(user.userID):\(user.groupID)::/:/bin/false\n", to: users)
        defer { unlink(users) }
        let wrapper = ["LD_PRELOAD=libnss_wrapper.so", "NSS_WRAPPER_PASSWD=\(users)", "NSS_WRAPPER_GROUP=/etc/group"]
        do throws(StoreError) {
            try run("/usr/bin/env", wrapper + [programs.initdb] + arguments)
        } catch .cannotStart(let reason) where reason.contains("could not look up effective user ID") {
            throw .unusable(
                "user \(user.userID) has no entry in /etc/passwd, which initdb needs; add one, or install nss_wrapper "
                    + "(Debian, Ubuntu: apt-get install libnss-wrapper)")
        }
    }

    private func writeSettings() throws(StoreError) {
        var settings = [
            "listen_addresses": configuration.port == nil ? "" : "127.0.0.1",
            "port": String(port),
            "unix_socket_directories": place.sockets,
            "unix_socket_permissions": "0700",
            "max_connections": String(configuration.maximumConnections),
            // A service that may not make memory executable could run no query that Postgres thinks worth compiling.
            "jit": "off",
            "logging_collector": "off",
            // The details of an error quote rows, which would outlive their deletion in the log.
            "log_error_verbosity": "terse",
        ]
        // With replication origins, each checkpoint writes a new file, and the server ends if that fails.
        let slots = try? FileManager.default.contentsOfDirectory(atPath: place.data + "/pg_replslot")
        if configuration.guardsAgainstFullDisk, slots?.isEmpty == true, let major = programs.major {
            settings[major < 18 ? "max_replication_slots" : "max_active_replication_origins"] = "0"
        }
        let main = place.data + "/postgresql.conf"
        guard let text = try? String(contentsOfFile: main, encoding: .utf8) else {
            throw .cannotStart("\(main) cannot be read")
        }
        let data = MemorySettings.dataSize(in: place.data)
        settings.merge(MemorySettings.settings(memory: MachineMemory.bytes, data: data, configuration: text)) { $1 }
        if configuration.archiving != nil { settings.merge(WALArchiving.settings) { $1 } }
        settings.merge(configuration.settings) { $1 }
        let lines = settings.sorted { $0.key < $1.key }.map { name, value in
            "\(name) = '\(value.replacingOccurrences(of: "'", with: "''"))'\n"
        }
        // Without that setting, Postgres has logged e-mail addresses.
        let former = (try? String(contentsOfFile: place.data + "/flux.conf", encoding: .utf8)) ?? ""
        if !former.contains("log_error_verbosity") {
            for path in [place.log, place.log + ".1"] { LogFile(path: path).removeLines(with: UInt8(ascii: "@")) }
        }
        try write("# Written at every start.\n" + lines.joined(), to: place.data + "/flux.conf")
        let include = "include 'flux.conf'\n"
        if !text.hasSuffix(include) { try write(text + include, to: main) }
    }

    func connect(to database: String) throws(StoreError) -> Connection {
        try Connection(DatabaseConfiguration(url: url(of: database), applicationName: "flux/setup"))
    }

    /// The database may be there already.
    func createDatabase() throws(StoreError) {
        let connection = try connect(to: "postgres")
        let exists = PreparedQuery("private.exists", "SELECT 1 FROM pg_database WHERE datname = $1", [.text])
        guard try connection.rows(Statement(exists, [.text(PrivatePostgres.name)])).isEmpty else { return }
        try connection.runScript(Array("CREATE DATABASE flux".utf8))
        guard configuration.archiving != nil else { return }
        // Autovacuum would soon do this, and its commits would cost the backup a WAL file.
        let template = try connect(to: "template1")
        for script in ["VACUUM ANALYZE", "VACUUM pg_statistic"] { try template.runScript(Array(script.utf8)) }
    }

    // MARK: Running

    /// Postgres reads `archive_mode` and `max_connections` only when it starts.
    private func stopIfSettingsChange() throws(StoreError) {
        let former = (try? String(contentsOfFile: place.data + "/flux.conf", encoding: .utf8)) ?? ""
        let line = former.split(separator: "\n").first { $0.hasPrefix("max_connections ") }
        let allowed = line.flatMap { Int(String($0.filter(\.isNumber))) } ?? .max
        let wanted = configuration.settings["max_connections"].flatMap { Int($0) } ?? configuration.maximumConnections
        if allowed < wanted || former.contains("pgbackrest --config") != (configuration.archiving != nil) {
            try control(stopping: .fast)
        }
    }

    /// Starts the server, or adopts one that runs with the same settings. It waits for a crash recovery, however long that takes.
    func launch(options: [String] = []) throws(StoreError) {
        if let running = PostmasterFile.running(in: place.data) {
            if running.port == port, running.socketDirectory == place.sockets {
                logger.info("adopting the private Postgres that runs as process \(running.process)")
                // One that was just stopping is started again.
                if try awaitReadiness() {
                    // It may have been started with other settings.
                    kill(running.process, SIGHUP)
                    return
                }
            } else {
                logger.info("restarting the private Postgres, because its address has changed")
                try control(stopping: .fast)
            }
        }
        PostmasterFile.removeStale(from: place, port: port)
        LogFile(path: place.log).rotate()
        // pg_ctl gives up waiting, but leaves the server running.
        let outcome = try user.command(
            programs.control,
            ["start", "--pgdata=\(place.data)", "--log=\(place.log)", "--wait", "--timeout=10", "--silent"] + options
        ).run()
        guard try !awaitReadiness() else { return }
        throw .cannotStart(
            "it exited before it accepted connections: \(outcome.output)\n\(directory.log.tail(600))".onOneLine)
    }

    /// False if the server has ended instead.
    private func awaitReadiness() throws(StoreError) -> Bool {
        let (address, begun) = (try ConnectionString(url(of: "postgres")), ContinuousClock.now)
        var (lastAnswer, nextNotice) = (begun, begun + .seconds(2))
        while process != nil {
            switch address.withPointers({ PQpingParams($0, $1, 0) }) {
            case PQPING_OK: return true
            case PQPING_REJECT: lastAnswer = .now
            default:
                if .now - lastAnswer > .seconds(60) { throw .cannotStart("it does not answer on \(place.sockets)") }
            }
            if supervision.withLock(\.isStopping) { throw .closed }
            if nextNotice <= .now, configuration.staging == nil {
                logger.warning("waiting for the private Postgres, which is recovering from a crash; see \(place.log)")
                nextNotice = .now + Self.recoveryNoticeInterval
            }
            // Postgres logs every attempt.
            wakeup.wait(orReadable: nil, for: min(.seconds(2), .milliseconds(50) + (.now - begun) / 10))
        }
        return false
    }

    func control(stopping shutdown: Shutdown) throws(StoreError) {
        guard process != nil else { return }
        // A fast shutdown waits for the archive, whose target may hang. The next start archives the rest.
        let mayHang = shutdown == .fast && access(place.archiveConfiguration, F_OK) == 0
        let waiting = ["--wait", "--timeout=\(mayHang ? 15 : 60)", "--silent"]
        do throws(StoreError) {
            try run(programs.control, ["stop", "--pgdata=\(place.data)", "--mode=\(shutdown.rawValue)"] + waiting)
        } catch {
            guard mayHang else { throw error }
            logger.warning("the private Postgres is stopped before it has archived all of its WAL")
            try control(stopping: .immediate)
        }
    }

    /// Starts the server again whenever it has died, until `stop`.
    private func supervise() {
        let backoff = Backoff(first: .milliseconds(250), longest: .seconds(10))
        var failedLaunches = 0
        var nextFill = ContinuousClock.now
        while !supervision.withLock({ $0.isStopping }) {
            LogFile(path: place.log).rotate()
            if configuration.guardsAgainstFullDisk { checkDisk(nextFill: &nextFill) }
            if let dropped = configuration.archiving?.dropExcess(in: place.data), dropped > 0 {
                logger.error("the backup's target is too far behind: \(dropped) WAL files are dropped to save the disk")
            }
            // Without a server or a way to watch it, this polls.
            let watch = process.flatMap { ServerProcess($0).watch() }
            let timeout = watch == nil ? backoff.delay(after: failedLaunches + 1) : Self.checkInterval
            wakeup.wait(orReadable: watch, for: timeout)
            if let watch { close(watch) }
            if configuration.adoptsOrphans { Orphans.reap() }
            if process != nil {
                failedLaunches = 0
                continue
            }
            guard !supervision.withLock({ $0.isStopping }) else { return }
            logger.warning("the private Postgres has died and is started again; see \(place.log)")
            // The other half is for the command that frees space.
            releaseBallast(keeping: Ballast.size / 2)
            do throws(StoreError) {
                try launch()
            } catch {
                logger.error("\(error)")
                failedLaunches += 1
            }
        }
    }

    @discardableResult
    private func run(_ executable: String, _ arguments: [String]) throws(StoreError) -> String {
        let outcome = try user.command(executable, arguments).run()
        guard outcome.succeeded else {
            // The last lines say why; the rest is in the file.
            let log = LogFile(path: place.log).tail(600)
            throw .cannotStart("\(executable) exited with \(outcome.status): \(outcome.output)\n\(log)".onOneLine)
        }
        return outcome.output
    }

    // MARK: Files

    func write(_ text: String, to path: String) throws(StoreError) { try directory.write(text, to: path) }

    private static func randomPassword() -> String {
        var generator = SystemRandomNumberGenerator()
        return (0..<4).map { _ in String(generator.next(), radix: 36) }.joined()
    }
}

/// Runs blocking work on a thread of its own, so that none of Swift's cooperative pool waits.
func onThread<Value: Sendable>(
    _ name: String, _ body: @escaping @Sendable () throws(StoreError) -> Value
) async throws(StoreError) -> Value {
    let result: Result<Value, StoreError> = await withCheckedContinuation { continuation in
        Thread.detachNamed(name) {
            continuation.resume(returning: Result { () throws(StoreError) in try body() })
        }
    }
    return try result.get()
}
