import FluxCore

/// The version that two nodes agreed on at their handshake. It follows the `ClusterVersion`.
///
/// Values have the same bytes in every version that a build speaks, so coders never ask for it (docs/internals/wire.md).
public struct WireVersion: RawRepresentable, Hashable, Comparable, WireCodable, Codable {
    /// The version number as it stands in the handshake and in every frame.
    public let rawValue: UInt8

    /// The version with the given number.
    public init(rawValue: UInt8) {
        self.rawValue = rawValue
    }

    /// The wire version of a release: Flux 0.6 speaks 20.
    public init(_ version: ClusterVersion) {
        self.init(rawValue: UInt8(clamping: version.rawValue + 14))
    }

    /// This build's wire version. A frame carries the one that its link agreed on (`Transport.version`).
    public static let current = WireVersion(ClusterVersion.current)

    /// Orders by age.
    public static func < (left: WireVersion, right: WireVersion) -> Bool {
        left.rawValue < right.rawValue
    }
}

/// The versions that one build speaks, from the oldest to its own.
public struct WireVersionRange: WireStruct, Hashable, CustomStringConvertible {
    /// The oldest one.
    public let oldest: WireVersion
    /// The newest one.
    public let current: WireVersion

    /// The versions that this build supports.
    public static let own = WireVersionRange(ClusterVersion.current)

    /// What an operator can do about two ranges that have no version in common.
    static let upgradeAdvice =
        "A cluster upgrades node by node only from the release before; otherwise stop all nodes and upgrade them together"

    /// The versions of a release: its own and the one before, as far as this build knows that one.
    public init(_ version: ClusterVersion) {
        let before = version > .previous ? ClusterVersion(rawValue: version.rawValue - 1) : version
        self.init(oldest: WireVersion(before), current: WireVersion(version))
    }

    /// A range; the two are put in order.
    public init(oldest: WireVersion, current: WireVersion) {
        self.oldest = min(oldest, current)
        self.current = max(oldest, current)
    }

    /// Refuses versions in the wrong order.
    public func validate() throws(WireError) {
        guard oldest <= current else { throw .malformed("versions in the wrong order") }
    }

    /// The newest version that both speak; nil when there is none.
    public func agreed(with other: WireVersionRange) -> WireVersion? {
        let newest = min(current, other.current)
        return newest >= max(oldest, other.oldest) ? newest : nil
    }

    /// Whether the version is one of them.
    public func contains(_ version: WireVersion) -> Bool {
        version >= oldest && version <= current
    }

    /// "version 3" or "versions 2 to 3".
    public var description: String {
        oldest == current ? "version \(current.rawValue)" : "versions \(oldest.rawValue) to \(current.rawValue)"
    }
}
