import FluxCluster
import FluxCommands
import FluxCore
import FluxStore

/// The coordinator between encoders, such as OBS, and the media engine (protocol 9.8).
///
/// The voice state says whose key may stream, and outlasts an owner. The seat has the connection, and the state is live only while
/// that lasts.
extension VoiceCoordinator {
    func allowEncoder(of loginID: LoginID, for userID: UserID, in channelID: ChannelID) throws(APIError) {
        let state = try table.allowEncoder(of: loginID, for: userID, rights(of: userID, in: channelID))
        if state != table.states[userID] { set(state) }
    }

    /// - Parameter completion: gets the SDP answer, on any thread.
    func attach(
        _ encoder: VoiceSeat.Encoder, offer: String, to place: MediaSeat,
        completion: @escaping @Sendable (Result<String, APIError>) -> Void
    ) {
        do throws(APIError) {
            _ = try table.startEncoder(of: encoder.loginID, for: place.user, rights(of: place.user, in: place.room))
            guard seats[place.user] != nil else { throw .callIsConnecting }
            try seats[place.user]?.add(encoder, at: loop.now)
        } catch { return completion(.failure(error)) }
        let (mesh, index, hostID) = (loop.services.mesh, loop.index, venue.voiceHost.id)
        media?.attachEncoder(to: place, offer: offer) { event in
            mesh.run(on: index) { $0.voice[hostID]?.take(event, of: encoder, at: place) }
            switch event {
            case .answered(let sdp): completion(.success(sdp))
            case .refused(let problem): completion(.failure(APIError(problem)))
            case .started, .ended: break
            }
        }
    }

    /// - Parameter id: nil stops whichever stream there is.
    func stopEncoder(_ id: Snowflake?, of userID: UserID) throws(APIError) {
        guard id == nil || seats[userID]?.encoders.last?.id == id else { throw .unknownStream }
        detachEncoder(of: userID)
        showIfEncoderIsGone(of: userID)
    }

    func detachEncoder(of userID: UserID) {
        guard let seat = seats[userID], !seat.encoders.isEmpty else { return }
        seats[userID]?.encoders = []
        media?.detachEncoder(from: seat.place)
    }

    private func showIfEncoderIsGone(of userID: UserID) {
        guard let state = table.states[userID], state.encoder?.isLive == true, seats[userID]?.encoders.isEmpty != false
        else { return }
        set(state.withIdleEncoder)
    }

    private func take(_ event: EncoderEvent, of encoder: VoiceSeat.Encoder, at place: MediaSeat) {
        let userID = place.user
        guard seats[userID]?.encoders.contains(encoder) == true, let state = table.states[userID] else { return }
        switch event {
        case .answered: break
        case .started:
            do {
                let live = try table.startEncoder(of: encoder.loginID, for: userID, rights(of: userID, in: place.room))
                if live != state { set(live) }
            } catch {
                detachEncoder(of: userID)
                showIfEncoderIsGone(of: userID)
                tell(error, to: userID)
            }
        case .ended(let problem?) where problem.code != .timeout && problem.code != .unreachable:
            // OBS would reconnect with the same settings, again and again.
            set(state.withoutEncoder)
        case .refused, .ended:
            seats[userID]?.encoders.removeAll { $0 == encoder }
            showIfEncoderIsGone(of: userID)
        }
    }

    /// Stops the streams whose keys have ended. Most such ends take the seat too, but not all.
    func reviewEncoderKeys() {
        let (services, index, hostID) = (loop.services, loop.index, venue.voiceHost.id)
        for (userID, seat) in seats {
            guard let encoder = seat.encoders.last else { continue }
            // After a failure, the next round looks again.
            Task {
                await services.logger.attempt("check the key of a stream") {
                    guard try await EncoderKeys(services.database).find(encoder.keyDigest) == nil else { return }
                    services.mesh.run(on: index) { $0.voice[hostID]?.endKey(of: encoder, of: userID) }
                }
            }
        }
    }

    private func endKey(of encoder: VoiceSeat.Encoder, of userID: UserID) {
        guard seats[userID]?.encoders.last == encoder, let state = table.states[userID] else { return }
        set(state.withoutEncoder)
        tell(.unknownStreamKey, to: userID)
    }

    private func tell(_ error: APIError, to userID: UserID) {
        let command = UserCommand(
            caller: Caller(userID: userID, isBot: false), operation: .publish(.streamRefusal), body: error.streamRefusal
        )
        Task { [services = loop.services] in
            await services.logger.attempt("tell a person why their stream has stopped") {
                _ = try await services.user(userID).perform(command)
            }
        }
    }
}
