import CCurl
import FluxCore
import NIOCore
import NIOHTTP1

/// An `HTTPTransfer` on the thread of `CurlLoop`: it turns the request into libcurl's options, and libcurl's results into a head or a failure.
final class RunningTransfer {
    let transfer: HTTPTransfer
    let handle: CurlHandle
    private let proxy: OutgoingProxy?
    private let cache: ConnectionCache
    /// Nil until the connection stands.
    private var ends: ConnectionEnds?
    /// Those of the head that is being read. Nil before its status line.
    private var fields: [(String, String)]?
    private var hasHead = false

    init?(_ transfer: HTTPTransfer, _ request: HTTPTransfer.Request, cache: ConnectionCache) {
        guard let handle = CurlHandle(url: request.address.url, protocols: "http,https") else { return nil }
        (self.transfer, self.handle, self.cache, proxy) = (transfer, handle, cache, request.route.proxy)
        cache.add(handle)
        setConnection(of: request)
        setMessage(of: request)
        handle.onBody = transfer.receive
        handle.onLine = { [weak self] line in
            self?.read(line)
            return true
        }
        handle.onConnected = { [weak self] ends, port in
            self?.ends = ends
            return self?.handle.hasOpenedSocket == true || !cache.hasUnaskedInput(port: port)
        }
    }

    private func setConnection(of request: HTTPTransfer.Request) {
        handle.trust = request.trust
        // With HTTP/2, libcurl buffers up to 32 MiB for a paused transfer.
        handle.set(CURLOPT_HTTP_VERSION, FLUX_CURL_HTTP_1_1)
        handle.set(CURLOPT_CONNECTTIMEOUT_MS, Int(max(1, request.connectTime.nanoseconds / 1_000_000)))
        handle.set(CURLOPT_FRESH_CONNECT, request.connection == .any ? 0 : 1)
        handle.set(CURLOPT_FORBID_REUSE, request.connection == .own ? 1 : 0)
        if let address = request.route.address {
            handle.set(CURLOPT_CONNECT_TO, list: [address.contains(":") ? "::[\(address)]:" : "::\(address):"])
        }
        guard let proxy else {
            handle.policy = transfer.client.policy
            return
        }
        handle.set(CURLOPT_PROXY, proxy.curlURL(resolvesNames: request.route.address == nil))
        // Plain HTTP is tunnelled too, because a proxy would take `Host` from the address that it is given.
        handle.set(CURLOPT_HTTPPROXYTUNNEL, 1)
        handle.set(CURLOPT_SUPPRESS_CONNECT_HEADERS, 1)
        handle.set(CURLOPT_SOCKS5_AUTH, FLUX_CURL_AUTH_BASIC)
    }

    private func setMessage(of request: HTTPTransfer.Request) {
        handle.set(CURLOPT_PATH_AS_IS, 1)
        // libcurl 7 would unpack `Transfer-Encoding: gzip, gzip` unasked and without a limit, on the thread of all transfers.
        handle.set(CURLOPT_HTTP_CONTENT_DECODING, 0)
        handle.set(CURLOPT_CUSTOMREQUEST, request.method.rawValue)
        switch request.body {
        case _ where request.method == .HEAD: handle.set(CURLOPT_NOBODY, 1)
        case .bytes([]) where request.method == .GET: break
        case .bytes(let bytes):
            handle.set(CURLOPT_POSTFIELDSIZE_LARGE, size: bytes.count)
            // An empty array may have no address, and libcurl would then ask for a streamed body.
            handle.set(CURLOPT_COPYPOSTFIELDS, pointer: bytes.isEmpty ? [0] : bytes)
        case .streamed(let size):
            handle.set(CURLOPT_UPLOAD, 1)
            handle.set(CURLOPT_INFILESIZE_LARGE, size: size)
            var left = size
            handle.onUpload = { [transfer] buffer in
                let count = left == 0 ? 0 : transfer.fill(buffer)
                left -= count ?? 0
                return count
            }
        }
        var headers = request.headers
        headers.replaceOrAdd(name: "Host", value: request.address.hostField)
        headers.remove(name: "Content-Length")
        if request.connection == .own, !headers.contains(name: "Connection") {
            headers.add(name: "Connection", value: "close")
        }
        // For libcurl, "Name;" is an empty field, and "Name:" leaves out one that it would add.
        let lines = headers.map { $1.allSatisfy(\.isWhitespace) ? "\($0);" : "\($0): \($1)" }
        let unwanted = ["Accept", "Content-Type", "Expect"].filter { !headers.contains(name: $0) }
        handle.set(CURLOPT_HTTPHEADER, list: lines + unwanted.map { $0 + ":" })
    }

    /// Informational heads come before the one that counts, and trailers after it.
    private func read(_ line: String) {
        guard !hasHead, let ends else { return }
        guard var known = fields.take() else {
            fields = []
            return
        }
        if line.isEmpty {
            let status = handle.number(CURLINFO_RESPONSE_CODE)
            hasHead = status >= 200 || status == 101
            guard hasHead else { return }
            return transfer.receive(
                .init(status: status, headers: HTTPHeaders(known), ends: ends, isReused: !handle.hasOpenedSocket))
        }
        if line.first?.isWhitespace == true, !known.isEmpty {
            known[known.count - 1].1 += " " + line.withoutSpaceAround
        } else if let colon = line.firstIndex(of: ":") {
            known.append((String(line[..<colon]), String(line[colon...].dropFirst()).withoutSpaceAround))
        }
        fields = known
    }

    /// While the handle is still in the multi handle. Nil for a success.
    func conclude(with code: CURLcode) -> TransferFailure? {
        guard code != CURLE_OK else {
            cache.noteIdleSocket(of: handle)
            return nil
        }
        if handle.isLookingUp, code != CURLE_COULDNT_RESOLVE_HOST {
            AbandonedLookups.shared.withLockedValue { $0.add(at: .now()) }
        }
        let proxyFailure = ends == nil && code != CURLE_ABORTED_BY_CALLBACK ? proxy?.failure(code, of: handle) : nil
        let reason = code == CURLE_ABORTED_BY_CALLBACK ? "it was interrupted" : handle.reason(of: code)
        return TransferFailure(
            reason: proxyFailure?.description ?? handle.tlsReason(of: code) ?? reason,
            isTimeout: code == CURLE_OPERATION_TIMEDOUT, wasConnected: ends != nil,
            wasReused: ends != nil && !handle.hasOpenedSocket,
            isPrivateAddress: handle.hasRefusedAddress && !handle.hasOpenedSocket, proxyFailure: proxyFailure)
    }

    func leaveCache() { cache.remove(handle) }
}

extension OutgoingProxy {
    /// Why a transfer got no connection. Nil if the tunnel was open.
    fileprivate func failure(_ code: CURLcode, of handle: CurlHandle) -> Failure? {
        let (status, reason) = (handle.number(CURLINFO_HTTP_CONNECTCODE), handle.reason(of: code))
        if status != 0 { return Failure(status: status) }
        guard handle.hasConnected else { return Failure(.proxy, reason) }
        if handle.tlsReason(of: code) != nil { return isSecure ? Failure(.proxy, reason) : nil }
        return switch CURLproxycode(UInt32(truncatingIfNeeded: handle.number(CURLINFO_PROXY_ERROR))) {
        case CURLPX_USER_REJECTED: Failure(.login, "it refused the password")
        case CURLPX_NO_AUTH, CURLPX_UNKNOWN_MODE, CURLPX_GSSAPI_PERMSG:
            Failure(.login, "it wants another kind of login")
        case CURLPX_REPLY_NOT_ALLOWED: Failure(.rule, "SOCKS error 2")
        case CURLPX_BAD_VERSION: Failure(.proxy, "it does not speak SOCKS 5")
        // Silence is most likely the destination's.
        default: Failure(.destination, code == CURLE_PROXY ? "it cannot reach the host" : reason)
        }
    }
}
