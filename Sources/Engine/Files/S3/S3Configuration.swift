import FluxCore
import FluxOutgoing

/// Where an S3-compatible storage is and who we are there: AWS, R2, or any endpoint that speaks Signature Version 4.
public struct S3Configuration: Sendable {
    /// Whether TLS is spoken. Without it payloads are not protected: only for this machine or a private network.
    public var isSecure: Bool
    /// The endpoint's host name or address.
    public var host: String
    /// The endpoint's port.
    public var port: Int
    /// The bucket.
    public var bucket: String
    /// Whether the bucket stands in the path (`https://host/bucket/key`), which every implementation understands, or else
    /// in front of the host name.
    public var isPathStyle: Bool
    /// The region; `auto` for R2.
    public var region: String
    /// Who signs.
    public var credentials: Credentials
    /// Put in front of every key, such as `flux/`; may be empty.
    public var prefix: String
    /// Certificates that are trusted instead of the system's, in PEM.
    public var authoritiesPEM: [UInt8]?

    /// An access key.
    public struct Credentials: Sendable, CustomStringConvertible {
        /// The key's id.
        public var accessKeyID: String
        /// The key's secret half.
        public var secretAccessKey: String

        /// Makes credentials.
        public init(accessKeyID: String, secretAccessKey: String) {
            self.accessKeyID = accessKeyID
            self.secretAccessKey = secretAccessKey
        }

        /// The id alone, so that a log line cannot give the secret away.
        public var description: String { accessKeyID }
    }

    /// Makes a configuration from an endpoint such as `https://s3.eu-central-1.amazonaws.com`; nil if that is no http or
    /// https URL of a host.
    public init?(
        endpoint: String, bucket: String, region: String, credentials: Credentials, prefix: String = "",
        isPathStyle: Bool = true, authoritiesPEM: [UInt8]? = nil
    ) {
        guard let address = WebAddress(endpoint), address.target == "/" else { return nil }
        isSecure = address.isSecure
        host = address.host
        port = address.port
        self.bucket = bucket
        self.region = region
        self.credentials = credentials
        self.prefix = prefix
        self.isPathStyle = isPathStyle
        self.authoritiesPEM = authoritiesPEM
    }

    /// The path of an object, or of the bucket for nil, percent-encoded segment by segment.
    package func path(of key: ObjectKey?) -> String {
        let segments = (key.map { "\(prefix)\($0)" } ?? "").split(separator: "/").map {
            PercentEncoding.encode(String($0))
        }
        return "/" + ((isPathStyle ? [PercentEncoding.encode(bucket)] : []) + segments).joined(separator: "/")
    }

    /// The host that is connected to: the endpoint's, with the bucket in front where that is its place.
    var serverName: String { isPathStyle ? host : "\(bucket).\(host)" }

    /// The value of the `Host` field: without the port where that is the scheme's own.
    var hostField: String {
        let name = host.contains(":") ? "[\(host)]" : serverName
        return port == (isSecure ? 443 : 80) ? name : "\(name):\(port)"
    }
}
