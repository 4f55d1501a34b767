import FluxCluster
import FluxCore
import FluxSecurity

/// Who a node is in its cluster: what it keeps in `identity.json` of its data directory, and needs at every start.
///
/// Whoever can read it can act as the node, and let others into the cluster, as every member can.
package struct MemberIdentity: Sendable, Equatable {
    /// How far the node has come.
    package enum Stage: String {
        /// It makes a cluster, and Postgres may not know of it yet.
        case founding
        /// It is a member.
        case member
    }

    /// How far it has come.
    package var stage: Stage
    /// Its cluster.
    package let cluster: ClusterID
    /// Its number.
    package let node: NodeID
    /// The node's permanent name.
    package let name: String
    /// The cluster's authority: certificate and key.
    package let authority: TLSIdentity
    /// Its own certificate, with the chain, and its key.
    package var certificate: TLSIdentity
    /// Where it learned that the cluster's Postgres is; nil for the node that made the cluster, which was told.
    package let databaseURL: Secret?

    package init(
        stage: Stage, cluster: ClusterID, node: NodeID, name: String, authority: TLSIdentity, certificate: TLSIdentity,
        databaseURL: Secret?
    ) {
        self.stage = stage
        self.cluster = cluster
        self.node = node
        self.name = name
        self.authority = authority
        self.certificate = certificate
        self.databaseURL = databaseURL
    }

    /// The first node of a new cluster.
    package static func founder(
        named name: String, numbered node: NodeID, databaseURL: Secret? = nil, at now: Timestamp
    ) throws(TLSError) -> Self {
        let cluster = ClusterID.random()
        let authority = try NodeCertificate.authority(of: cluster, at: now)
        let (request, key) = try CertificateSigningRequest.generate()
        let chain = try authority.issue(
            NodeCertificate(cluster: cluster, node: node.rawValue).request(name: name, at: now), for: request)
        return MemberIdentity(
            stage: .founding, cluster: cluster, node: node, name: name, authority: authority.identity,
            certificate: TLSIdentity(certificateChainPEM: chain, privateKeyPEM: key), databaseURL: databaseURL)
    }

    /// The same node with a certificate that is good from now on.
    package func renewed(at now: Timestamp) throws(TLSError) -> Self {
        let request = try CertificateSigningRequest(privateKeyPEM: certificate.privateKeyPEM)
        var renewed = self
        renewed.certificate.certificateChainPEM = try CertificateAuthority(identity: authority).issue(
            NodeCertificate(cluster: cluster, node: node.rawValue).request(name: name, at: now), for: request)
        return renewed
    }

    /// SHA-256 of the node's public key.
    package func keyFingerprint() throws(TLSError) -> [UInt8] {
        try CertificateSigningRequest(privateKeyPEM: certificate.privateKeyPEM).keyFingerprint
    }

    /// SHA-256 of the authority's certificate.
    package func authorityFingerprint() throws(TLSError) -> [UInt8] {
        try authority.fingerprint()
    }
}

// MARK: The file

extension MemberIdentity {
    /// A format that a later version changes gets another number.
    private static let format = 1

    /// Reads the file's content. Total, and checks that everything in it belongs together.
    package init(parsing bytes: [UInt8]) throws(MemberIdentityError) {
        guard let object = try? JSON.parse(bytes).objectValue else { throw MemberIdentityError("it is not JSON") }
        guard object["format"]?.intValue == Self.format else {
            throw MemberIdentityError("it was written by another version of Flux")
        }
        func text(_ name: String) throws(MemberIdentityError) -> String {
            guard let text = object[name]?.stringValue else { throw MemberIdentityError("\(name) is missing") }
            return text
        }
        guard let stage = Stage(rawValue: try text("stage")), let cluster = ClusterID(try text("cluster")),
            let number = object["node"]?.intValue.flatMap({ UInt16(exactly: $0) }), let node = NodeID(rawValue: number),
            let name = ConfigurationValueType<String>.nodeName.parse(.scalar(try text("name")))
        else { throw MemberIdentityError("stage, cluster, node or name cannot be read") }
        self.stage = stage
        self.cluster = cluster
        self.node = node
        self.name = name
        authority = TLSIdentity(
            certificateChainPEM: Array(try text("authority_certificate").utf8),
            privateKeyPEM: Array(try text("authority_key").utf8))
        certificate = TLSIdentity(
            certificateChainPEM: Array(try text("certificate").utf8), privateKeyPEM: Array(try text("key").utf8))
        databaseURL = object["database_url"]?.stringValue.map { Secret($0) }
        try check()
    }

    private func check() throws(MemberIdentityError) {
        do {
            _ = try CertificateAuthority(identity: authority)
            _ = try ClusterCredentials(authorityPEM: authority.certificateChainPEM, identity: certificate)
            guard try certificate.nodeCertificate() == NodeCertificate(cluster: cluster, node: node.rawValue) else {
                throw MemberIdentityError("the certificate belongs to another node")
            }
        } catch let error as MemberIdentityError {
            throw error
        } catch {
            throw MemberIdentityError("\(error)")
        }
    }

    /// The file's content.
    package func encoded() -> [UInt8] {
        var writer = JSONWriter(capacity: 4096)
        writer.beginObject()
        writer.field("format", Self.format)
        writer.field("stage", stage.rawValue)
        writer.field("cluster", cluster.description)
        writer.field("node", node.rawValue)
        writer.field("name", name)
        writer.field("authority_certificate", String(decoding: authority.certificateChainPEM, as: UTF8.self))
        writer.field("authority_key", String(decoding: authority.privateKeyPEM, as: UTF8.self))
        writer.field("certificate", String(decoding: certificate.certificateChainPEM, as: UTF8.self))
        writer.field("key", String(decoding: certificate.privateKeyPEM, as: UTF8.self))
        if let databaseURL { writer.field("database_url", databaseURL.exposed) }
        writer.endObject()
        return writer.bytes
    }
}

/// Why the content of an identity file cannot be used.
package struct MemberIdentityError: Error, CustomStringConvertible {
    package let description: String

    init(_ description: String) { self.description = description }
}
