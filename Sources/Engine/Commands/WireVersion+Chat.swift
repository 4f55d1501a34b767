import FluxCluster

/// The wire versions of the chat. docs/internals/wire.md lists what each one added.
extension WireVersion {
    package static let v2 = WireVersion(rawValue: 2)
    package static let v3 = WireVersion(rawValue: 3)
    package static let v4 = WireVersion(rawValue: 4)
    package static let v5 = WireVersion(rawValue: 5)
    package static let v6 = WireVersion(rawValue: 6)
    package static let v7 = WireVersion(rawValue: 7)
    package static let v8 = WireVersion(rawValue: 8)
    package static let v9 = WireVersion(rawValue: 9)
    package static let v10 = WireVersion(rawValue: 10)
    package static let v11 = WireVersion(rawValue: 11)
    package static let v12 = WireVersion(rawValue: 12)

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
