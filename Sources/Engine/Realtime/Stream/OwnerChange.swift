/// Where a relay went from one owner of its stream to the next.
struct OwnerChange {
    /// How far the relay had followed the former owner.
    let from: StreamPosition
    /// Where the new owner's part begins.
    let start: StreamPosition

    /// Whether a listener at this position has seen more of the former owner than the relay. The relay's corrections may repeat
    /// that, or fail to take it back, so the listener cannot go on (I5).
    func breaks(_ position: StreamPosition) -> Bool { position > from && position.epoch < start.epoch }
}
