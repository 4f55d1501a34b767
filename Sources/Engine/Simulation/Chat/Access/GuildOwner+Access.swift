import FluxCluster
import FluxCommands
import FluxCore
import FluxRealtime
import FluxStore

/// Who may do what in the guild: what `GuildActor` does around `GuildState` and `GuildHost.write`.
///
/// Notices to the people concerned are not modelled: they belong to the users' streams.
extension GuildOwner {
    /// The outcome of a request to change access.
    enum Answer {
        /// Durable, and in force at every session.
        case done(AccessRecord.Decision)
        /// Refused for good, with this code.
        case refused(Int)
    }

    /// The answer to a session that asks for the guild.
    enum Opening {
        case opened(GuildSnapshot)
        /// The user is no member.
        case refused
    }

    var moment: Timestamp { Timestamp(milliseconds: world.wallClock(of: node.id)) }

    /// Whether the member has all of these permissions in the channel now.
    func permits(_ needed: Permissions, to userID: UserID, in channel: ChannelID) -> Bool {
        (try? state?.checkedPermissions(of: userID, in: channel, at: moment))?.isSuperset(of: needed) == true
    }

    // MARK: Sessions

    /// A member's session asks for the guild.
    func open(_ userID: UserID, on peer: NodeID) -> Opening {
        guard let visibility = state?.visibility(of: userID),
            var opening = state?.opening(for: userID, at: position)
        else { return .refused }
        watch(userID, on: peer)
        opening.heads = state?.guildHeads(since: succession.start)
        return .opened(
            GuildSnapshot(
                position: publisher.position, visibility: visibility,
                heads: Dictionary(uniqueKeysWithValues: (state?.heads ?? []).map { ($0.channelID, $0) }),
                newestMessages: newestMessages, roles: roles[userID] ?? [],
                opening: opening))
    }

    func watch(_ userID: UserID, on peer: NodeID) { watchers.begin(userID, on: peer, at: publisher.position) }

    func unwatch(_ userID: UserID, on peer: NodeID) { watchers.end(userID, on: peer) }

    // MARK: Changes

    /// Carries out a request, after those before it. It is committed first, then told; the answer follows when it is in force.
    func perform(_ request: AccessRequest, _ respond: @escaping (Answer?) -> Void) {
        turns.enter { [self] in
            guard isActive else { return finish(nil, respond) }
            do throws(APIError) { try begin(request, respond) } catch { refuse(error.code, respond) }
        }
    }

    /// Pauses or resumes DMs. - Parameter respond: is told whether that is committed.
    func setPause(_ isPaused: Bool, _ respond: @escaping (Bool?) -> Void) {
        turns.enter { [self] in
            let until: JSON = isPaused ? .string(moment.adding(seconds: 3_600).iso8601) : .null
            let command = GuildCommand(
                caller: Caller(userID: ChatGuild.ownerID, isBot: false), operation: .setIncidentActions,
                body: ["dms_disabled_until": until])
            let finish = { [self] (isDone: Bool) in
                respond(isDone)
                turns.leave()
            }
            guard isActive, let plan = try? state?.plan(command, planning) else { return finish(false) }
            write(plan) { finish($0 == .committed) }
        }
    }

    private var planning: GuildPlanning {
        GuildPlanning(now: moment, users: world.messages.guilds.users) { () throws(APIError) in throw .notCommitted }
    }

    /// Who is refused takes it that an earlier try was carried out. In production an owner reads that in Postgres; here the fence says
    /// whether it may know.
    private func refuse(_ code: Int, _ respond: @escaping (Answer?) -> Void) {
        do throws(StoreError) {
            try node.commit(.statements([]), slot: guild.slot, epoch: epoch) { [self] result in
                finish(result == .committed ? .refused(code) : nil, respond)
            }
        } catch {
            finish(nil, respond)
        }
    }

    private func begin(_ request: AccessRequest, _ respond: @escaping (Answer?) -> Void) throws(APIError) {
        guard let plan = try state?.plan(request.command, planning) else { throw .unknownGuild }
        var decision = world.access.decided(request, isChange: plan.isChange, at: world.now, publisher.position)
        write(plan) { [self] result in
            if plan.isChange { decision.published(at: lastChange.time, lastChange.position) }
            finish(result == .committed ? .done(decision) : nil, respond)
        }
    }

    private func finish(_ answer: Answer?, _ respond: (Answer?) -> Void) {
        respond(answer)
        turns.leave()
    }
}

extension GuildOwner: GuildHost {
    var purgeCutoff: Timestamp { moment }
    /// No simulated session has lazy members.
    var sendsSummaries: Bool { false }

    func commit(_ statements: [Statement], _ completion: @escaping (LaneOutcome.Result) -> Void) {
        do throws(StoreError) {
            try node.commit(.statements(statements), slot: guild.slot, epoch: epoch) { [self] result in
                isCommitting = false
                completion(result)
            }
            isCommitting = true
        } catch { completion(.withdrawn) }
    }

    func publish(_ event: GuildEvent, marked mark: StreamMark) {
        let next = publisher.next(
            event.kind, body: event.body, audience: event.audience, subject: event.subject, control: event.control,
            mark: mark)
        node.relays.publish(next, of: guild.key)
    }

    func applied(_ plan: GuildPlan) {
        lastChange = (world.now, publisher.position)
        for userID in plan.removedMembers { roles[userID] = nil }
    }

    func confirm(_ completion: @escaping () -> Void) {
        if world.bug == .accessTakenBeforeConfirmation { return completion() }
        node.confirm(guild.key, upTo: publisher.position, completion)
    }
}
