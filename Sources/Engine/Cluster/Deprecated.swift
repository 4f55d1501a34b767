import NIOCore

// Former public names. Programs that use the library still compile with them.

extension SlotKeeperConfiguration {
    @available(*, deprecated, renamed: "offerTimeout")
    public var offerPatience: Duration {
        get { offerTimeout }
        set { offerTimeout = newValue }
    }

    @available(*, deprecated, renamed: "databaseTimeout")
    public var databasePatience: Duration {
        get { databaseTimeout }
        set { databaseTimeout = newValue }
    }

    @available(*, deprecated, renamed: "linkTimeout")
    public var linkPatience: Duration {
        get { linkTimeout }
        set { linkTimeout = newValue }
    }

    @available(*, deprecated, renamed: "minorityTimeout")
    public var minorityPatience: Duration {
        get { minorityTimeout }
        set { minorityTimeout = newValue }
    }
}

extension JoinClient {
    @available(*, deprecated, renamed: "timeout")
    public var patience: TimeAmount {
        get { timeout }
        set { timeout = newValue }
    }
}
