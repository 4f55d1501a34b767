import FluxCluster
import FluxCommands
import FluxCore

/// Commands and rate limits for callers that run on a loop, without a task. Each completion runs once, usually on the caller's loop.
extension Realtime {
    package typealias Completion = @Sendable (Result<CommandReply, APIError>) -> Void

    /// Carries out a command on a channel or DM. Deleting and crossposting need the other `perform`, which knows their repeats.
    package func perform(_ command: ChannelCommand, on channel: ChannelID, then completion: @escaping Completion) {
        locate(channel) { [self] found in
            switch found {
            case .failure(let error): completion(.failure(error))
            case .success(let address):
                guard case .history(.newest, let limit) = command.operation, !services.system.owns(address.slot),
                    services.database.version.allows(.seven)
                else { return invoke(ChannelCalls.perform, on: address, command, completion) }
                let key = PageCopies.Key(channel: channel, form: .init(limit: limit, takesGzip: command.takesGzip))
                readPage(key, at: address, command, completion)
            }
        }
    }

    /// Carries out a command on the caller's own account.
    package func perform(_ command: UserCommand, then completion: @escaping Completion) {
        invoke(UserCalls.perform, on: .user(command.caller.userID), command, completion)
    }

    /// Takes one use of a channel's limit for a request over REST; nil where nothing is limited, or the channel cannot say.
    package func takeBudget(
        _ bucket: ChannelBucket, of userID: UserID, in channel: ChannelID,
        then completion: @escaping @Sendable (RateWindow.Decision?) -> Void
    ) {
        guard services.settings.rules().channelLimits[bucket] != nil else { return completion(nil) }
        locate(channel) { [services] found in
            guard case .success(let address) = found else { return completion(nil) }
            services.system.invoke(
                ChannelCalls.budget, on: address, BudgetRequest(bucket: bucket, userID: userID), for: .current,
                deadline: .seconds(5)
            ) { completion(try? $0.get().decision) }
        }
    }

    /// Takes one use of a person's limit, which all nodes share: this one asks for a portion at a time. When the owner of the
    /// user's slot cannot be reached the node lends itself a quarter of the limit.
    /// - Parameter place: the guild or channel that the limit is counted for apart from others; 0 where there is none.
    package func takeBudget(
        _ bucket: UserBucket, of userID: UserID, in place: UInt64 = 0, rule: RateWindow.Rule,
        then completion: @escaping @Sendable (RateWindow.Decision) -> Void
    ) {
        services.budgets.take(UserBudget(of: userID, bucket, in: place), rule, for: .current, then: completion)
    }

    /// Reads the newest page from another node, which sends its bytes only if this one lacks them.
    private func readPage(
        _ key: PageCopies.Key, at address: ActorAddress, _ command: ChannelCommand, _ completion: @escaping Completion
    ) {
        let held = services.pageCopies.withLockedValue { $0[key] }
        services.system.invoke(
            ChannelCalls.page, on: address, PageRequest(command, held: held?.version ?? 0), for: .current,
            deadline: Self.commandDeadline
        ) { [services] result in
            switch result {
            case .failure(let error): completion(.failure(APIError(error)))
            case .success(let page):
                guard let reply = page.reply ?? held?.reply else { return completion(.failure(.internalFailure)) }
                if page.version != 0 {
                    let (copy, now) = (
                        PageCopies.Copy(version: page.version, reply: reply), services.clock.milliseconds
                    )
                    services.pageCopies.withLockedValue { $0.keep(copy, for: key, at: now) }
                }
                completion(.success(reply))
            }
        }
    }

    /// Only a channel that the node does not know yet costs a task.
    private func locate(_ channel: ChannelID, _ then: @escaping @Sendable (Result<ActorAddress, APIError>) -> Void) {
        if let location = services.channels.known(channel) { return then(.success(location.address(of: channel))) }
        Task {
            do throws(APIError) {
                then(.success(try await services.channels.locate(channel).address(of: channel)))
            } catch {
                then(.failure(error))
            }
        }
    }

    private func invoke<Target, Operation>(
        _ call: ActorCall<Target, FuncArgument<Command<Operation>>, CommandReply>, on address: ActorAddress,
        _ command: Command<Operation>, _ completion: @escaping Completion
    ) {
        let tries = CommandRetries()
        services.system.invoke(
            call, on: address, FuncArgument(command), for: .current, deadline: Self.commandDeadline,
            onRepeat: tries.repeated
        ) { result in completion(result.mapError { tries.refusal(for: APIError($0)) }) }
    }
}
