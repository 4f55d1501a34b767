import FluxSecurity

/// The answer to a node that is let in: all that it needs to be a member.
public struct JoinGrant: WireRecord, Equatable {
    /// Kind of its frame.
    static let frameKind: UInt8 = 17

    /// The number that the node gets.
    public var node: NodeID
    /// Its certificate, and the authority's behind it (PEM).
    public var certificateChainPEM: [UInt8]
    /// The authority's certificate and key (PEM): every member can let others in. To be kept in secret.
    public var authorityCertificatePEM: [UInt8]
    /// See there.
    public var authorityKeyPEM: [UInt8]
    /// The members at this moment.
    public var members: [JoinMember]
    /// The cluster's Postgres. To be kept in secret, as it may hold a password.
    public var databaseURL: String
}
