import FluxCluster
import FluxCommands
import FluxCore

/// The calls to users by number; see `ChannelCalls`.
enum UserCalls {
    /// `UserActor.perform` for callers on a loop.
    static let perform = ActorCall<UserActor, FuncArgument<UserCommand>, CommandReply>(number: 50)
    /// Where does one of the user's sessions live?
    static let whereabouts = ActorCall<UserActor, SessionRequest, SessionLocation>(number: 28, isIdempotent: true)
    /// Reports a change in the state of one of the user's sessions.
    static let session = ActorCall<UserActor, SessionUpdate, Nothing>(number: 20, isIdempotent: true)
    /// A node's relay wants the user's stream.
    static let register = ActorCall<UserActor, RelayRegistration, RelayWelcome>(number: 27, isIdempotent: true)
    /// An event of a DM for one of its recipients. One that comes twice is known by its place in the log.
    static let directEvent = ActorCall<UserActor, DirectEvent, Nothing>(number: 21, isIdempotent: true)
    /// Where the log of a DM stands, for a recipient who may have missed an event.
    static let directHead = ActorCall<UserActor, ChannelHead, Nothing>(number: 31, isIdempotent: true)
    /// A friend's presence changed.
    static let friendPresence = ActorCall<UserActor, MemberPresence, Nothing>(
        number: 22, isIdempotent: true, wakes: false)
    /// Something waits in the outbox; answered when it has been looked at.
    static let outbox = ActorCall<UserActor, Nothing, Nothing>(number: 23, isIdempotent: true)
    /// How does the user look to a friend?
    static let presence = ActorCall<UserActor, PresenceRequest, MemberPresence>(
        number: 24, isIdempotent: true, wakes: false)
    /// How does the user look to the members of one of their guilds?
    static let presenceInGuild = ActorCall<UserActor, GuildPresenceRequest, GuildPresenceResponse>(
        number: 29, isIdempotent: true, wakes: false)
    /// Somebody else of a DM has read.
    static let receipt = ActorCall<UserActor, ReceiptUpdate, Nothing>(number: 25, isIdempotent: true, wakes: false)
    /// The user has sent a message.
    static let sent = ActorCall<UserActor, SentMark, Nothing>(number: 26, isIdempotent: true)

    /// Tells the actor system what each call does.
    static func register(in system: ClusterActorSystem) {
        system.register(register) { user, request, respond in user.register(request, respond) }
        system.register(session) { user, news, respond in
            user.heard(news)
            respond(Nothing())
        }
        system.register(whereabouts) { user, question, respond in
            respond(SessionLocation(node: user.presence.node(of: question.session)))
        }
        system.register(directEvent) { user, event, respond in
            user.receive(event)
            respond(Nothing())
        }
        system.register(directHead) { user, head, respond in
            user.heard(head)
            respond(Nothing())
        }
        system.register(friendPresence) { user, presence, respond in
            user.receive(presence.presence)
            respond(Nothing())
        }
        system.register(outbox) { user, _, respond in
            Task {
                await user.takeFromOutbox()
                respond(Nothing())
            }
        }
        system.register(presence) { user, question, respond in
            respond(MemberPresence(user.presence(shownTo: question.asker)))
        }
        system.register(presenceInGuild) { user, question, respond in
            let others = question.others.map { id in
                user.loop.userActors[id]?.assumeIsolated { $0.presence(shownIn: question.guildID) } ?? .offline(id)
            }
            respond(
                GuildPresenceResponse(
                    own: MemberPresence(user.presence(shownIn: question.guildID)),
                    others: others.map { MemberPresence($0) }))
        }
        system.register(receipt) { user, news, respond in
            user.receive(news.receipt)
            respond(Nothing())
        }
        system.register(sent) { user, mark, respond in user.sent(mark, respond) }
        system.register(perform) { user, command, respond in
            Task(executorPreference: user.loop.executor) {
                do { respond(try await user.perform(command.value)) } catch { respond.fail(error) }
            }
        }
        system.register("perform", number: perform.number) { (user: UserActor, arguments) in
            try await user.perform(arguments.next())
        }
        system.register("open", number: 51) { (user: UserActor, arguments) in
            try await user.open(arguments.next())
        }
        system.register(void: "loginEnded", number: 52) { (user: UserActor, arguments) in
            try await user.loginEnded(arguments.next())
        }
        system.register(void: "credentialsRevoked", number: 53) { (user: UserActor, _) in
            try await user.credentialsRevoked()
        }
        system.register(void: "profileChanged", number: 54) { (user: UserActor, _) in
            try await user.profileChanged()
        }
    }
}
