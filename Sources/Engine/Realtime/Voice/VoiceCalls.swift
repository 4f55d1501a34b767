import FluxCluster
import FluxCore
import NIOCore

/// The calls of voice by number; see `ChannelCalls`.
enum VoiceCalls {
    static let guild = ActorCall<GuildActor, VoiceRequest, Nothing>(number: 130, isIdempotent: true)
    static let direct = ActorCall<ChannelActor, VoiceRequest, Nothing>(number: 131, isIdempotent: true)
    static let wish = ActorCall<UserActor, VoiceStateRequest, Nothing>(
        number: 132, isIdempotent: true, keepsOrder: true)
    static let claim = ActorCall<UserActor, VoiceClaim, SessionStanding>(number: 133, isIdempotent: true)
    static let callNews = ActorCall<UserActor, CallUpdate, Nothing>(number: 134, isIdempotent: true)

    /// Long enough for any change of owners: a lost request to leave would keep its user in the channel.
    static let deadline = TimeAmount.seconds(30)

    /// Tells the actor system what each call does.
    static func register(in system: ClusterActorSystem) {
        system.register(guild) { guild, request, respond in guild.home.voiceCoordinator.take(request, respond) }
        system.register(direct) { channel, request, respond in Task { await channel.take(request, respond) } }
        system.register(wish) { user, request, respond in
            user.pass(request)
            respond(Nothing())
        }
        system.register(claim) { user, claim, respond in respond(user.answer(claim)) }
        system.register(callNews) { user, news, respond in
            user.receive(news)
            respond(Nothing())
        }
    }
}

extension RealtimeLoop {
    /// Sends a request to a host. - Parameter refused: called on this loop.
    func ask(_ host: VoiceHost, _ request: VoiceRequest, refused: @escaping @Sendable (APIError) -> Void = { _ in }) {
        let finished: @Sendable (Result<Nothing, CallError>) -> Void = {
            if case .failure(let error) = $0 { refused(APIError(error)) }
        }
        let (system, deadline) = (services.system, VoiceCalls.deadline)
        if host.isGuild {
            system.invoke(
                VoiceCalls.guild, on: .guild(host.id), request, replyOn: index, deadline: deadline, completion: finished
            )
        } else {
            let address = ChannelLocation(guildID: nil).address(of: host.id)
            system.invoke(
                VoiceCalls.direct, on: address, request, replyOn: index, deadline: deadline, completion: finished)
        }
    }
}
