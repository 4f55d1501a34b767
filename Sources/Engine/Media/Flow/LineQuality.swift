/// The mark beside a person, with the reason when it is not good.
struct QualityMark: Equatable {
    enum Grade: String { case good, poor, bad }
    enum Reason: String { case loss, delay, bandwidth }
    enum Connection: String { case connecting, connected, lost }

    var connection = Connection.connected
    var grade = Grade.good
    var reason: Reason?
}

/// The state of the line between the server and one participant.
struct LineQuality {
    var connection = QualityMark.Connection.connecting
    /// Fractions of the packets, smoothed.
    private(set) var upwardLoss = 0.0
    private(set) var downwardLoss = 0.0
    var roundTrip: Microseconds?
    var isStarved = false

    mutating func note(upwardLoss loss: Double) { upwardLoss += (loss - upwardLoss) / 6 }
    mutating func note(downwardLoss loss: Double) { downwardLoss += (loss - downwardLoss) / 4 }

    /// A mark gets better only well below its threshold, so that it does not flicker.
    func mark(after former: QualityMark) -> QualityMark {
        guard connection == .connected else {
            return QualityMark(connection: connection, grade: connection == .lost ? .bad : .good)
        }
        let (loss, delay) = (max(upwardLoss, downwardLoss), Double(roundTrip ?? 0))
        for (grade, lossLimit, delayLimit) in [(QualityMark.Grade.bad, 0.12, 700_000.0), (.poor, 0.03, 350_000.0)] {
            let margin = former.grade == grade ? 0.6 : 1
            if loss > lossLimit * margin { return QualityMark(grade: grade, reason: .loss) }
            if delay > delayLimit * margin { return QualityMark(grade: grade, reason: .delay) }
        }
        return isStarved ? QualityMark(grade: .poor, reason: .bandwidth) : QualityMark()
    }
}
