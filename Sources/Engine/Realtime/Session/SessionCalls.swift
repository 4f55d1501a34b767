import FluxCluster

/// The calls to sessions by number; see `ChannelCalls`.
enum SessionCalls {
    /// Tells the actor system what each call does.
    static func register(in system: ClusterActorSystem) {
        system.register(void: "close", number: 55) { (session: SessionActor, arguments) in
            try await session.close(arguments.next())
        }
    }
}
