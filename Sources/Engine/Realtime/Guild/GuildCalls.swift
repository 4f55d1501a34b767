import FluxCluster
import FluxCommands
import FluxCore

/// The calls to guilds by number; see `ChannelCalls`.
enum GuildCalls {
    /// A session of a member listens no longer.
    static let unwatch = ActorCall<GuildActor, GuildWatch, Nothing>(number: 10)
    /// A session of a member, which has moved to another node, listens there. To count it twice does no harm.
    static let watch = ActorCall<GuildActor, GuildWatch, Nothing>(number: 14, isIdempotent: true)
    /// A node's relay wants the guild's stream.
    static let register = ActorCall<GuildActor, RelayRegistration, RelayWelcome>(number: 13, isIdempotent: true)
    /// A session wants a chunk of the guild's members.
    static let members = ActorCall<GuildActor, MemberChunkRequest, MemberChunk>(number: 15, isIdempotent: true)
    /// A loop wants a range of the member list.
    static let memberList = ActorCall<GuildActor, MemberListRequest, MemberListPage>(number: 16, isIdempotent: true)
    /// A loop's opening sessions want the guild.
    static let openBatch = ActorCall<GuildActor, GuildOpeningRequests, GuildOpeningBatch>(number: 17)
    /// A new id from the guild's owner, above those of all its messages.
    static let mintID = ActorCall<GuildActor, Nothing, Snowflake>(number: 18, isIdempotent: true)
    /// A member's presence changed.
    static let presence = ActorCall<GuildActor, MemberPresence, Nothing>(number: 11, isIdempotent: true)
    /// Something waits in the outbox; answered when it has been looked at.
    static let outbox = ActorCall<GuildActor, Nothing, Nothing>(number: 12, isIdempotent: true)

    /// A guild has work for one of its channels.
    static let errand = ActorCall<ChannelActor, ChannelTask, Nothing>(number: 80)

    /// Tells the actor system what each call does.
    static func register(in system: ClusterActorSystem) {
        system.register(unwatch) { guild, ended, respond in
            guild.unwatch(ended.userID, on: ended.node)
            respond(Nothing())
        }
        system.register(watch) { guild, began, respond in
            guild.watch(began.userID, on: began.node)
            respond(Nothing())
        }
        system.register(register) { guild, request, respond in guild.register(request, respond) }
        system.register(openBatch) { guild, batch, respond in
            guild.read(respond) { respond($0.openBatch(batch.requests)) }
        }
        system.register(members) { guild, question, respond in
            guild.read(respond) { guild in
                do throws(APIError) { respond(try guild.chunk(question)) } catch { respond.refuse(error) }
            }
        }
        system.register(mintID) { guild, _, respond in
            do throws(APIError) { respond(try guild.home.nextMessageID()) } catch { respond.refuse(error) }
        }
        system.register(memberList) { guild, request, respond in
            guild.read(respond) { $0.home.memberList(request, respond) }
        }
        system.register(presence) { guild, presence, respond in
            guild.home.receive(presence.presence)
            guild.home.noteGuest(presence.presence)
            respond(Nothing())
        }
        system.register(errand) { channel, errand, respond in
            Task {
                do {
                    try await channel.run(errand)
                    respond(Nothing())
                } catch { respond.fail(error) }
            }
        }
        system.register(outbox) { guild, _, respond in
            Task {
                await guild.takeFromOutbox()
                respond(Nothing())
            }
        }
        system.register("perform", number: 40) { (guild: GuildActor, arguments) in
            try await guild.perform(arguments.next())
        }
        system.register(void: "wake", number: 43) { (guild: GuildActor, _) in
            try await guild.wake()
        }
    }
}
