import CPostgres
import FluxCore
import Glibc

/// One libpq connection, for the thread that made it.
///
/// It is always in pipeline mode: statements are sent without waiting for the answers of the ones before. Statements are
/// prepared when first used. Once a call has thrown `.unavailable` or `.timedOut` the connection is finished; its owner
/// makes a new one.
final class Connection {
    /// The result of a pipeline: the rows of the statements that ran, and the first failure, if there was one. After a failure Postgres
    /// skips the rest of the pipeline.
    struct PipelineResult {
        var rows: [Rows] = []
        var failure: Failure?

        struct Failure {
            /// Which of the statements failed.
            var index: Int
            var error: StoreError
        }
    }

    private let handle: OpaquePointer
    private let sealer: Sealer
    private let watch: ConnectionWatch?
    private let changes: DatabaseChanges
    private var prepared: [String: PreparedQuery] = [:]
    private(set) var isUsable = true

    /// `ServerSearch` sets both. The connection is finished as soon as the node knows of a newer version (I13).
    var version = HistoryVersion()
    var history: HistoryGuard?
    /// Under which number a pooled connection counts its commits.
    var writer: Int?
    /// `Database.isBackground` of the present call.
    var isBackground = false
    /// `Database.isRoutine` of the present call.
    var isRoutine = false
    /// Whether the open transaction has a statement that writes.
    private(set) var hasWritten = false
    /// Whether the open transaction has set `plan_cache_mode`.
    private var hasPlanMode = false

    /// Called four times a second while an answer is waited for; it must not use the connection.
    var whileWaiting: (() -> Void)?
    private static let waitingSlice: Duration = .milliseconds(250)

    /// Connects to a server that takes writes; blocks for at most the configuration's `connectTimeout` (per address of the
    /// host). What the connection string says of timeouts and settings stands.
    /// - Parameters:
    ///   - server: one of the configuration's several, which may be a standby.
    ///   - isForLooking: takes any server, also a standby or one of an old version.
    init(
        _ configuration: DatabaseConfiguration, server: ConnectionString? = nil,
        settings: [(name: String, value: String)] = [],
        isForLooking: Bool = false
    ) throws(StoreError) {
        var parameters = try ConnectionString(configuration.url)
        if let server { parameters = server }
        // By their names nodes find the connections of others that have died.
        parameters.set("application_name", configuration.applicationName)
        parameters.set("client_encoding", "UTF8")
        // Of several servers, a frozen one must not delay the search.
        let timeout = server == nil ? configuration.current(configuration.connectTimeout) : configuration.connectTimeout
        parameters.preset("connect_timeout", String(max(2, timeout.components.seconds)))
        parameters.preset("tcp_user_timeout", String(configuration.unacknowledgedTimeout.wholeMilliseconds))
        parameters.preset("keepalives", "1")
        parameters.preset("keepalives_idle", "2")
        parameters.preset("keepalives_interval", "1")
        parameters.preset("keepalives_count", "3")
        if isForLooking || server != nil {
            parameters.set("target_session_attrs", "any")
        } else {
            parameters.requireWriter()
        }
        parameters.presetSettings((isForLooking ? [] : Connection.settings(configuration)) + settings)
        let connected = parameters.withPointers { keywords, values in PQconnectdbParams(keywords, values, 0) }
        guard let connected else { throw .unavailable("out of memory") }
        handle = connected
        sealer = configuration.sealer
        watch = configuration.watch
        changes = configuration.changes
        guard PQstatus(handle) == CONNECTION_OK else { throw abandon() }
        // Notices would go to standard error.
        PQsetNoticeProcessor(handle, { _, _ in }, nil)
        guard PQsetnonblocking(handle, 1) == 0, PQenterPipelineMode(handle) == 1 else { throw abandon() }
    }

    deinit { PQfinish(handle) }

    /// What the statements rely on, whatever the server, the database or the user has set. `ServerFacts` adds what only some servers know.
    ///
    /// `default_transaction_read_only` is left alone, because hosted services use it to say that the disk is full.
    static let fixedSettings: [(name: String, value: String)] = [
        // Each call has a deadline of its own.
        ("statement_timeout", "0"), ("lock_timeout", "0"), ("idle_session_timeout", "0"),
        ("default_transaction_isolation", "read committed"), ("default_transaction_deferrable", "off"),
        ("exit_on_error", "off"), ("plan_cache_mode", "auto"), ("gin_fuzzy_search_limit", "0"),
        // How SQL is read.
        ("standard_conforming_strings", "on"), ("array_nulls", "on"), ("transform_null_equals", "off"),
        // How values become text, and how long a day is.
        ("TimeZone", "UTC"), ("DateStyle", "ISO,MDY"), ("IntervalStyle", "postgres"), ("bytea_output", "hex"),
        ("extra_float_digits", "1"), ("quote_all_identifiers", "off"),
    ]

    /// Adds the settings for when this end silently disappears. The server ends the transaction soon, because others wait for its
    /// locks. It ends the rest when the network has noticed.
    private static func settings(_ configuration: DatabaseConfiguration) -> [(name: String, value: String)] {
        fixedSettings + [
            ("idle_in_transaction_session_timeout", "\(configuration.idleTransactionTimeout.wholeMilliseconds)ms"),
            ("tcp_keepalives_idle", "5"), ("tcp_keepalives_interval", "2"), ("tcp_keepalives_count", "3"),
            ("tcp_user_timeout", "10000ms"),
        ]
    }

    /// The socket, for waiting until something happens on an idle connection.
    var socket: Int32 { PQsocket(handle) }

    /// libpq's keywords for the one server that this connection has reached.
    var serverAddress: [String: String] {
        ["host": PQhost(handle), "hostaddr": PQhostaddr(handle), "port": PQport(handle)]
            .mapValues { (text: UnsafeMutablePointer<CChar>?) in text.map { String(cString: $0) } ?? "" }
    }

    /// Whether the server's last word left a transaction open.
    var isInTransaction: Bool { PQtransactionStatus(handle) != PQTRANS_IDLE }

    /// Looks at what has arrived on an idle connection, without waiting. False when the connection has died.
    func checkIdle() -> Bool {
        if isSuperseded { isUsable = false }
        // A server that closes says why first: the end stands behind the words, and takes another look to be seen.
        for _ in 0..<Connection.idleReadLimit where isUsable {
            var descriptor = pollfd(fd: socket, events: Int16(POLLIN), revents: 0)
            guard poll(&descriptor, 1, 0) > 0 else { break }
            isUsable = PQconsumeInput(handle) == 1 && PQstatus(handle) == CONNECTION_OK
        }
        return isUsable
    }

    /// Reads of an idle connection, each of kilobytes. A server has a notice or a changed setting to tell, no more.
    private static let idleReadLimit = 16

    /// Sends `statements` as one pipeline and waits for all answers, until `deadline`.
    ///
    /// Without BEGIN and COMMIT among them the pipeline is one transaction. Throws when the connection broke
    /// (`.unavailable`), the deadline passed (`.timedOut`) or a statement does not fit its query (`.invalid`; nothing was
    /// sent). The server ends the statement once the connection is closed. It is never asked to cancel: a frozen server would not
    /// answer, and a commit that waits for a synchronous standby would become visible without it.
    func run(_ statements: [Statement], until deadline: ContinuousClock.Instant) throws(StoreError) -> PipelineResult {
        guard isUsable else { throw .unavailable("the connection has been lost") }
        var encoded: [EncodedParameters] = []
        encoded.reserveCapacity(statements.count)
        // Everything that can be found wrong here is found before the first byte is sent.
        var named: [String: PreparedQuery] = [:]
        for statement in statements {
            let query = statement.query
            let known = prepared[query.name] ?? named.updateValue(query, forKey: query.name) ?? query
            guard known == query else { throw .invalid("two queries are named \(query.name)") }
            encoded.append(try EncodedParameters(statement, sealer: sealer))
        }

        var steps: [Step] = []
        var preparing: Set<String> = []
        func send(_ query: PreparedQuery, _ parameters: EncodedParameters?, for index: Int) throws(StoreError) {
            if prepared[query.name] == nil, preparing.insert(query.name).inserted {
                try sendPreparation(of: query)
                steps.append(Step(index: index, kind: .prepare(query)))
            }
            let sent =
                parameters?.withPointers { count, values, lengths, formats in
                    PQsendQueryPrepared(handle, query.name, count, values, lengths, formats, 1)
                } ?? PQsendQueryPrepared(handle, query.name, 0, nil, nil, nil, 1)
            guard sent == 1 else { throw abandon() }
            steps.append(Step(index: index, kind: parameters == nil ? .setting : .execute))
        }
        for index in statements.indices {
            let query = statements[index].query
            hasPlanMode = hasPlanMode || query.planning == .setsMode
            let needsSettings = query.planning == .generic && !hasPlanMode
            if needsSettings { try send(Database.lookUpSettings, nil, for: index) }
            try send(query, encoded[index], for: index)
            if needsSettings { try send(Database.usualSettings, nil, for: index) }
        }
        guard PQpipelineSync(handle) == 1 else { throw abandon() }

        var result = PipelineResult()
        for step in steps { try receive(step, into: &result, until: deadline) }
        try receiveSync(until: deadline)
        hasPlanMode = hasPlanMode && isInTransaction
        hasWritten = isInTransaction && (hasWritten || statements.contains(where: \.query.writes))
        if result.failure?.error.asksForNewConnection == true { isUsable = false }
        return result
    }

    /// Notes a writer's commit. Throws if the server has been superseded meanwhile, so that it is not acknowledged.
    func committed(_ count: Int64, by writer: Int, isRoutine: Bool = false) throws(StoreError) {
        if writer != SeenHistory.heartbeats { changes.signal(isRoutine: isRoutine) }
        if history?.committed(count, by: writer, on: version) == false { throw lost("another server has taken over") }
    }

    private var isSuperseded: Bool { history?.isCurrent(version) == false }

    /// Runs SQL text of several commands that belongs to the program, without parameters and without a deadline: for
    /// migrations and for setting a server up, never for anything that a user had a part in.
    func runScript(_ sql: [UInt8]) throws(StoreError) {
        guard isUsable, PQexitPipelineMode(handle) == 1, PQsetnonblocking(handle, 0) == 0 else { throw abandon() }
        let text = String(decoding: sql, as: UTF8.self)
        guard let answer = PQexec(handle, text) else { throw abandon() }
        defer { PQclear(answer) }
        guard [PGRES_COMMAND_OK, PGRES_TUPLES_OK, PGRES_EMPTY_QUERY].contains(PQresultStatus(answer)) else {
            guard let error = StoreError(refusal: answer) else { throw abandon() }
            try returnToPipeline()
            throw error
        }
        try returnToPipeline()
    }

    /// Runs one statement, for a command that sets a server up.
    func rows(_ statement: Statement) throws(StoreError) -> Rows {
        let answer = try run([statement], until: .now + .seconds(300))
        if let failure = answer.failure { throw failure.error }
        return answer.rows[0]
    }

    /// Runs a `COPY … FROM STDIN` without a deadline, and sends what `next` gives until that is nil.
    func copyIn(_ sql: String, next: () throws(StoreError) -> [UInt8]?) throws(StoreError) {
        guard isUsable, PQexitPipelineMode(handle) == 1, PQsetnonblocking(handle, 0) == 0 else { throw abandon() }
        // After a failure, the connection is in the middle of the copy.
        isUsable = false
        try expect(PGRES_COPY_IN, in: PQexec(handle, sql))
        while let piece = try next() {
            // libpq copies the bytes before it returns.
            let sent = piece.withUnsafeBytes {
                PQputCopyData(handle, $0.baseAddress?.assumingMemoryBound(to: CChar.self), Int32($0.count))
            }
            guard sent == 1 else { throw abandon() }
        }
        guard PQputCopyEnd(handle, nil) == 1 else { throw abandon() }
        try expect(PGRES_COMMAND_OK, in: PQgetResult(handle))
        guard PQgetResult(handle) == nil else { throw lost("more than one answer to a statement") }
        isUsable = true
        try returnToPipeline()
    }

    private func expect(_ status: ExecStatusType, in answer: OpaquePointer?) throws(StoreError) {
        defer { PQclear(answer) }
        if PQresultStatus(answer) != status { throw answer.flatMap(StoreError.init(refusal:)) ?? abandon() }
    }

    private func returnToPipeline() throws(StoreError) {
        guard PQsetnonblocking(handle, 1) == 0, PQenterPipelineMode(handle) == 1 else { throw abandon() }
    }

    // MARK: Machinery

    /// An answer expected from libpq. Answers come in the order sent.
    private struct Step {
        enum Kind {
            case prepare(PreparedQuery)
            case execute
            /// The connection has added it, so the caller gets no rows of it.
            case setting
        }

        /// Of the caller's statement that it belongs to.
        let index: Int
        let kind: Kind
    }

    private func sendPreparation(of query: PreparedQuery) throws(StoreError) {
        let types = query.parameterTypes.map(\.rawValue)
        guard PQsendPrepare(handle, query.name, query.sql, Int32(types.count), types) == 1 else { throw abandon() }
    }

    private func receive(_ step: Step, into result: inout PipelineResult, until deadline: ContinuousClock.Instant)
        throws(StoreError)
    {
        guard let answer = try next(until: deadline) else { throw lost("an answer is missing") }
        switch PQresultStatus(answer) {
        case PGRES_COMMAND_OK, PGRES_TUPLES_OK:
            let storage = ResultStorage(owning: answer, sealer: sealer)
            switch step.kind {
            case .prepare(let query): prepared[query.name] = query
            case .execute: result.rows.append(Rows(storage: storage))
            case .setting: break
            }
        case PGRES_PIPELINE_ABORTED:
            PQclear(answer)
        default:
            let error = StoreError(refusal: answer)
            PQclear(answer)
            guard let error else { throw abandon() }
            if result.failure == nil { result.failure = .init(index: step.index, error: error) }
        }
        // Each answer is closed by an empty one.
        guard try next(until: deadline) == nil else { throw lost("more than one answer to a statement") }
    }

    private func receiveSync(until deadline: ContinuousClock.Instant) throws(StoreError) {
        guard let answer = try next(until: deadline) else { throw lost("the end of the pipeline is missing") }
        defer { PQclear(answer) }
        guard PQresultStatus(answer) == PGRES_PIPELINE_SYNC else { throw abandon() }
    }

    /// The next answer of the pipeline, or nil for the end of one statement's answers. Writes what is still to be sent
    /// while it waits, so that two full socket buffers cannot block each other.
    private func next(until deadline: ContinuousClock.Instant) throws(StoreError) -> OpaquePointer? {
        // libpq forgets the process id when the connection breaks.
        let backend = PQbackendPID(handle)
        var isSilent = false
        defer { if isSilent { watch?.note(backend: backend, silentSince: nil) } }
        while true {
            let unsent = PQflush(handle)
            guard unsent >= 0 else { throw abandon() }
            if PQisBusy(handle) == 0 { return PQgetResult(handle) }
            let left = deadline - .now
            guard left > .zero else {
                isUsable = false
                throw .timedOut
            }
            var descriptor = pollfd(fd: socket, events: Int16(unsent == 1 ? POLLIN | POLLOUT : POLLIN), revents: 0)
            let slice = min(left, Connection.waitingSlice)
            let ready = poll(&descriptor, 1, Int32(clamping: slice.wholeMilliseconds + 1))
            if isSilent != (ready == 0) {
                isSilent.toggle()
                watch?.note(backend: backend, silentSince: isSilent ? .now - slice : nil)
            }
            if ready == 0 {
                if isSuperseded { throw lost("another server has taken over") }
                whileWaiting?()
            }
            if ready > 0, descriptor.revents & ~Int16(POLLOUT) != 0, PQconsumeInput(handle) == 0 { throw abandon() }
        }
    }

    /// Gives the connection up for the reason that libpq names.
    private func abandon() -> StoreError {
        lost(PQerrorMessage(handle).map { String(cString: $0).onOneLine } ?? "")
    }

    private func lost(_ reason: String) -> StoreError {
        isUsable = false
        return .unavailable(reason.isEmpty ? "the connection was closed" : reason)
    }
}

extension StoreError {
    /// Reads the server's error from an error answer. Nil when the answer was made up by libpq because the connection broke, or says that
    /// the server is closing it.
    init?(refusal answer: OpaquePointer) {
        func field(_ code: Unicode.Scalar) -> String? {
            PQresultErrorField(answer, Int32(code.value)).map { String(cString: $0) }
        }
        // The codes of libpq-fe.h: C SQLSTATE, n constraint name, M primary message, V severity.
        guard let state = field("C"), field("V") == "ERROR" else { return nil }
        if state.hasPrefix("23") {
            self = .constraint(name: field("n") ?? "", sqlState: state)
        } else {
            self = .refused(sqlState: state, message: field("M") ?? "")
        }
    }
}
