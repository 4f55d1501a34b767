import FluxSecurity

/// A node asks to be let into the cluster: the first frame of a connection in join mode.
struct JoinRequest: WireRecord, Equatable {
    /// Kind of its frame.
    static let frameKind: UInt8 = 16

    /// The versions that the node speaks.
    var versions: WireVersionRange
    /// The cluster that its token is for.
    var cluster: ClusterID
    /// The token's secret.
    var secret: [UInt8]
    /// The name requested for the node.
    var name: String
    /// Where other nodes will reach it.
    var address: PeerAddress
    /// Its key (PKCS#10).
    var signingRequest: [UInt8]
}
