import FluxCore
import FluxStore

/// Takes back changes that were shown but will never be durable (protocol 10.5). A MESSAGE_DELETE, or the surviving state, goes out with
/// the next number.
extension ChannelWriter {
    /// The last of the queued corrections is new.
    func retract() {
        switch state.queuedCorrections.last {
        case .deletion(let id)?: active[id]?.restore(nil)
        case .state(let message)?: active[message.id]?.restore(message)
        case .reaction(let change)?: active[change.messageID]?.restore(change)
        case nil: break
        }
        if state.queuedCorrections.count == 1 { publishCorrections() }
    }

    /// Announces what is queued, in order. A lane that is full, as in a long outage, is asked again when it has room: what was
    /// shown and does not stand must not stay with anybody (I5).
    package func publishCorrections() {
        while !isOver, !correctionsWait, let correction = state.queuedCorrections.first {
            switch correction {
            case .deletion(let id):
                guard publishCorrection(correction, .messageDelete, { host.deleteBody(id, sequence: $0) }) else {
                    return
                }
            case .state(let message):
                correctionsWait = true
                host.loadUpdateBody(of: message) { [self] in restate(message, $0) }
            case .reaction(let change):
                let kind: EventKind = change.isAdded ? .messageReactionAdd : .messageReactionRemove
                guard publishCorrection(correction, kind, { reactionBody(change, sequence: $0) }) else { return }
            }
        }
        if state.queuedCorrections.isEmpty { resumeCorrectionWaiters() }
    }

    /// Whether corrections are still to be published here.
    var hasCorrections: Bool { !state.queuedCorrections.isEmpty && !isOver }

    /// Calls back when nothing is queued, or nothing will be published here any more; at once if that is so.
    package func whenCorrected(_ resume: @escaping () -> Void) {
        publishCorrections()
        if hasCorrections { correctionWaiters.append(resume) } else { resume() }
    }

    func resumeCorrectionWaiters() {
        for resume in exchange(&correctionWaiters, with: []) { resume() }
    }

    /// Announces a message's surviving state, unless something newer was shown while its body was read.
    private func restate(_ message: Message, _ makeBody: Host.MakeBody?) {
        correctionsWait = false
        guard case .state(let queued)? = state.queuedCorrections.first, queued == message else {
            return publishCorrections()
        }
        // Postgres could not be asked.
        guard let makeBody else { return host.schedule(in: 500, suspendCorrections()) }
        if publishCorrection(.state(message), .messageUpdate, makeBody) { publishCorrections() }
    }

    /// Gives a correction its number and shows it; false if the lane takes nothing now.
    private func publishCorrection(
        _ correction: PendingChanges.Correction, _ kind: EventKind, _ makeBody: Host.MakeBody
    ) -> Bool {
        let entry = nextEntry(kind, about: correction.messageID, makeBody)
        let sequence = entry.seq
        do throws(CommitRefusal) {
            try commit(.logOnly(entry, about: correction.subject), sequence: sequence) { writer, result in
                writer.state.correctionSettled(correction, by: sequence, isDurable: result != .withdrawn)
                if writer.state.queuedCorrections.count == 1 { writer.publishCorrections() }
            }
        } catch {
            // A lane that is closed belongs to a node that stops; its successor learns of the void from the log.
            if error == .laneIsFull { host.whenLaneHasRoom(suspendCorrections()) }
            return false
        }
        state.correctionPublished(by: sequence)
        let mentioned = kind == .messageDelete ? failedCreates.removeValue(forKey: correction.messageID) : nil
        publish(kind, entry.payload, sequence, about: correction.messageID, mentioned: mentioned)
        return true
    }

    /// Publishes nothing until the returned function is called.
    private func suspendCorrections() -> () -> Void {
        correctionsWait = true
        return { [weak self] in
            self?.correctionsWait = false
            self?.publishCorrections()
        }
    }
}
