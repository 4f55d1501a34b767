import FluxCluster
import FluxCore

/// Names for the wire versions that the chat's code asks for in many places.
extension WireVersion {
    package static let voice = v4
    /// Streams know who lacks READ_MESSAGE_HISTORY.
    package static let hiddenHistory = v5
    /// Events say whom they mention, and sessions can watch channels.
    package static let watch = v7
    package static let forums = v8
    /// A guild's snapshot says which threads' read states a session may be shown, and whether its owner is new.
    package static let readThreads = v8
    package static let retention = v9
}

extension EventKind {
    /// The first wire version that knows this kind.
    package var since: WireVersion { WireVersion(rawValue: firstWireVersion) }
}
