import FluxCore

/// The state of the certificate that a node serves, for metrics, `flux setup` and `flux doctor`.
package struct CertificateStatus: Sendable {
    /// On the admin port. GET returns the status; POST first does what SIGHUP does.
    package static let path = AdminServer.root + "/certificate"

    /// Nil without TLS, and before the first certificate.
    package var validity: (from: Timestamp, until: Timestamp)?
    /// SHA-256, in hexadecimal.
    package var fingerprint: String?
    /// Failed orders or reloads in a row, and the reason for the last one.
    package var failures = 0
    package var error: String?
    /// A retry was asked for and has not ended, so `error` may be outdated.
    package var isRetrying = false

    var json: JSON {
        [
            "not_before": validity.map { JSON(Int($0.from.seconds)) } ?? .null,
            "not_after": validity.map { JSON(Int($0.until.seconds)) } ?? .null,
            "fingerprint": fingerprint.map(JSON.string) ?? .null, "failures": JSON(failures),
            "error": error.map(JSON.string) ?? .null, "retrying": .bool(isRetrying),
        ]
    }

    func collect(into text: inout PrometheusText) {
        let (from, until) = (validity?.from.seconds ?? 0, validity?.until.seconds ?? 0)
        text.single(MetricCatalog.certificateExpiry, Double(until))
        text.single(MetricCatalog.certificateLifetime, Double(until - from))
        text.single(MetricCatalog.certificateFailures, Double(failures))
    }
}

extension CertificateStatus {
    package init(_ json: JSON) {
        if let from = json["not_before"]?.intValue, let until = json["not_after"]?.intValue {
            let epoch = Timestamp(microseconds: 0)
            validity = (epoch.adding(seconds: Int64(from)), epoch.adding(seconds: Int64(until)))
        }
        fingerprint = json["fingerprint"]?.stringValue
        failures = json["failures"]?.intValue ?? 0
        error = json["error"]?.stringValue
        isRetrying = json["retrying"]?.boolValue == true
    }
}
