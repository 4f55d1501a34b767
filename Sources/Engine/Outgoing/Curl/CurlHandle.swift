import CCurl
import FluxSecurity
import Glibc
import NIOCore

/// One transfer of libcurl, with the rules that hold for every protocol. It stays on one thread.
///
/// An option that libcurl refuses is kept in `setupResult`, and such a transfer must not start.
///
/// Safe: libcurl copies texts, and keeps only the lists, the error buffer and this object, which all outlive its handle. It calls back
/// only within calls that hold this object, with buffers of the size that it names.
final class CurlHandle {
    static let isReady = curl_global_init(Int(CURL_GLOBAL_SSL)) == CURLE_OK

    let pointer: UnsafeMutableRawPointer
    private(set) var setupResult = CURLE_OK

    /// Gets a line of an HTTP head or of an SMTP reply, without its end. False ends the transfer.
    var onLine: (String) -> Bool = { _ in true }
    /// Gets a piece of the response's body. False pauses the transfer, and the piece comes again.
    var onBody: (UnsafeRawBufferPointer) -> Bool = { _ in true }
    /// Fills a buffer with a piece of the request's body, and returns its length. Nil pauses the transfer.
    var onUpload: (UnsafeMutableRawBufferPointer) -> Int? = { _ in 0 }
    /// The connection stands, and the request is about to be sent. False ends the transfer.
    var onConnected: (_ ends: ConnectionEnds, _ ownPort: Int) -> Bool = { _, _ in true }
    /// Asked at least once a second, if `CURLOPT_NOPROGRESS` is off. False ends the transfer.
    var mayContinue: () -> Bool = { true }
    /// The addresses that a socket may be opened to; nil allows all.
    var policy: DestinationPolicy?
    /// The authorities of each TLS handshake in turn: an `https` proxy's come first. A handshake without any fails.
    var trust: [TLSContext] = []

    private(set) var hasOpenedSocket = false
    private(set) var hasRefusedAddress = false
    /// Whether a lookup under `policy` has begun, and has given no address yet.
    private(set) var isLookingUp = false
    private var lineBytes = 0
    private var lists: [UnsafeMutablePointer<curl_slist>?] = []
    private let errorText = UnsafeMutablePointer<CChar>.allocate(capacity: Int(CURL_ERROR_SIZE))

    /// Of all lines together.
    private static let lineLimit = 128 << 10

    /// - Parameter protocols: the schemes that the URL may have, separated by commas.
    init?(url: String, protocols: String) {
        guard Self.isReady, let pointer = curl_easy_init() else {
            errorText.deallocate()
            return nil
        }
        self.pointer = pointer
        errorText.initialize(to: 0)
        set(CURLOPT_ERRORBUFFER, pointer: errorText)
        set(CURLOPT_URL, url)
        set(CURLOPT_PROTOCOLS_STR, protocols)
        set(CURLOPT_NOSIGNAL, 1)
        // Empty texts turn off the environment's proxies and exceptions.
        set(CURLOPT_PROXY, "")
        set(CURLOPT_NOPROXY, "")
        // Without it, ending a transfer waits for its lookup, and a silent DNS server would hold up all other transfers.
        set(CURLOPT_QUICK_EXIT, 1)
        // libcurl's cache ignores a record's time to live.
        set(CURLOPT_DNS_CACHE_TIMEOUT, 0)
        // The authorities come from `trust`, so no file is read for each connection, and no session is resumed under other ones.
        for option in [CURLOPT_CAINFO, CURLOPT_CAPATH, CURLOPT_PROXY_CAINFO, CURLOPT_PROXY_CAPATH] {
            set(option, pointer: nil)
        }
        set(CURLOPT_SSL_SESSIONID_CACHE, 0)
        setDataCallbacks()
        setConnectionCallbacks()
    }

    deinit {
        curl_easy_cleanup(pointer)
        for list in lists { curl_slist_free_all(list) }
        errorText.deallocate()
    }

    func set(_ option: CURLoption, _ number: Int) { note(flux_curl_set_number(pointer, option, number)) }

    func set(_ option: CURLoption, size: Int) { note(flux_curl_set_size(pointer, option, curl_off_t(size))) }

    func set(_ option: CURLoption, _ text: String) { text.withCString { set(option, pointer: $0) } }

    func set(_ option: CURLoption, pointer value: UnsafeRawPointer?) {
        note(flux_curl_set_pointer(pointer, option, value))
    }

    func set(_ option: CURLoption, list texts: [String]) {
        var list: UnsafeMutablePointer<curl_slist>?
        for text in texts {
            if let longer = curl_slist_append(list, text) { list = longer } else { note(CURLE_OUT_OF_MEMORY) }
        }
        lists.append(list)
        set(option, pointer: list)
    }

    func number(_ info: CURLINFO) -> Int { flux_curl_number(pointer, info) }

    /// Whether TCP has reached the server, or the proxy, with a new connection.
    var hasConnected: Bool { number(CURLINFO_NUM_CONNECTS) > 0 }

    /// A failure in words for people. It names neither the URL nor a proxy.
    func reason(of code: CURLcode) -> String {
        let error = Int32(truncatingIfNeeded: number(CURLINFO_OS_ERRNO))
        return switch code {
        case CURLE_COULDNT_RESOLVE_HOST, CURLE_COULDNT_RESOLVE_PROXY: "the host name is unknown"
        case CURLE_OPERATION_TIMEDOUT: "timed out"
        case CURLE_COULDNT_CONNECT where error != 0: String(cString: strerror(error))
        case CURLE_GOT_NOTHING, CURLE_PARTIAL_FILE, CURLE_SEND_ERROR, CURLE_RECV_ERROR: "the connection was closed"
        // Newer versions have limits of their own.
        case _ where lineBytes > Self.lineLimit || code.rawValue == FLUX_CURLE_TOO_LARGE: "the head is too long"
        default: String(cString: curl_easy_strerror(code))
        }
    }

    /// What is wrong with the handshake or the certificate, if that is the failure. It may name the host.
    func tlsReason(of code: CURLcode) -> String? {
        guard code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CONNECT_ERROR else { return nil }
        let text = errorText.pointee == 0 ? reason(of: code) : String(cString: errorText)
        // libcurl has no code of its own for a wrong name. These are OpenSSL's words, which people know from other programs.
        return text.contains("subject name") ? "certificate verify failed (hostname mismatch)" : text
    }

    private func note(_ code: CURLcode) { if code != CURLE_OK { setupResult = code } }

    private static func from(_ context: UnsafeMutableRawPointer?) -> CurlHandle? {
        context.map { Unmanaged.fromOpaque($0).takeUnretainedValue() }
    }

    private func setDataCallbacks() {
        let line: curl_write_callback = { bytes, _, count, context in
            guard let handle = CurlHandle.from(context) else { return 0 }
            handle.lineBytes += count
            let line = UnsafeRawBufferPointer(start: bytes, count: count).prefix { $0 != 0x0D && $0 != 0x0A }
            return handle.lineBytes <= CurlHandle.lineLimit && handle.onLine(String(decoding: line, as: UTF8.self))
                ? count : 0
        }
        let body: curl_write_callback = { bytes, _, count, context in
            let isTaken = CurlHandle.from(context)?.onBody(UnsafeRawBufferPointer(start: bytes, count: count))
            return isTaken == true ? count : Int(CURL_WRITEFUNC_PAUSE)
        }
        let upload: curl_read_callback = { bytes, _, count, context in
            CurlHandle.from(context)?.onUpload(UnsafeMutableRawBufferPointer(start: bytes, count: count))
                ?? Int(CURL_READFUNC_PAUSE)
        }
        let progress: curl_xferinfo_callback = { context, _, _, _, _ in
            CurlHandle.from(context)?.mayContinue() == true ? 0 : 1
        }
        note(flux_curl_set_data_callback(pointer, CURLOPT_HEADERFUNCTION, line))
        note(flux_curl_set_data_callback(pointer, CURLOPT_WRITEFUNCTION, body))
        note(flux_curl_set_data_callback(pointer, CURLOPT_READFUNCTION, upload))
        note(flux_curl_set_progress_callback(pointer, CURLOPT_XFERINFOFUNCTION, progress))
        for option in [CURLOPT_HEADERDATA, CURLOPT_WRITEDATA, CURLOPT_READDATA, CURLOPT_XFERINFODATA] {
            set(option, pointer: Unmanaged.passUnretained(self).toOpaque())
        }
    }

    private func setConnectionCallbacks() {
        let lookup: curl_resolver_start_callback = { _, _, context in
            guard let handle = CurlHandle.from(context), handle.policy != nil else { return 0 }
            handle.isLookingUp = AbandonedLookups.shared.withLockedValue { $0.hasRoom(at: .now()) }
            return handle.isLookingUp ? 0 : 1
        }
        let socket: curl_opensocket_callback = { context, _, target in
            target.flatMap { CurlHandle.from(context)?.openSocket(to: $0) } ?? -1
        }
        let tls: curl_ssl_ctx_callback = { _, settings, context in
            guard let handle = CurlHandle.from(context), let settings, !handle.trust.isEmpty,
                handle.trust.removeFirst().applyClientRules(to: OpaquePointer(settings))
            else { return CURLE_SSL_CONNECT_ERROR }
            return CURLE_OK
        }
        let connected: curl_prereq_callback = { context, peer, own, _, ownPort in
            let (own, peer) = (
                own.flatMap { ClientAddress(String(cString: $0)) }, peer.flatMap { ClientAddress(String(cString: $0)) }
            )
            let ends = ConnectionEnds(own: own ?? ClientAddress(nil), peer: peer ?? ClientAddress(nil))
            let goesOn = CurlHandle.from(context)?.onConnected(ends, Int(ownPort))
            return goesOn == true ? CURL_PREREQFUNC_OK : CURL_PREREQFUNC_ABORT
        }
        note(flux_curl_set_lookup_callback(pointer, CURLOPT_RESOLVER_START_FUNCTION, lookup))
        note(flux_curl_set_socket_callback(pointer, CURLOPT_OPENSOCKETFUNCTION, socket))
        note(flux_curl_set_tls_callback(pointer, CURLOPT_SSL_CTX_FUNCTION, tls))
        note(flux_curl_set_request_callback(pointer, CURLOPT_PREREQFUNCTION, connected))
        for option in [CURLOPT_RESOLVER_START_DATA, CURLOPT_OPENSOCKETDATA, CURLOPT_SSL_CTX_DATA, CURLOPT_PREREQDATA] {
            set(option, pointer: Unmanaged.passUnretained(self).toOpaque())
        }
    }

    /// The guard against private addresses. It judges the very address that the socket is given, so a name cannot resolve differently
    /// between the check and the connection. After a refusal libcurl tries the name's next address.
    private func openSocket(to target: UnsafeMutablePointer<curl_sockaddr>) -> Int32? {
        isLookingUp = false
        // Safe: the structure ends with a whole address of its family, although the field's type is shorter.
        let address = target.pointer(to: \.addr).flatMap { SocketAddress(copying: $0) }
        if let policy, address.map({ policy.allows(ClientAddress($0)) }) != true {
            hasRefusedAddress = true
            return nil
        }
        hasOpenedSocket = true
        let kind = target.pointee.socktype | Int32(SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
        return socket(target.pointee.family, kind, target.pointee.protocol)
    }
}

/// The addresses of a connection's two ends.
package struct ConnectionEnds: Sendable {
    package let own, peer: ClientAddress
}

extension TLSContext {
    /// Trusts the system's authorities. The first request that needs it makes it, because they take time and memory.
    package static let system = Result { try TLSContext(TLSConfiguration(role: .client())) }
}
