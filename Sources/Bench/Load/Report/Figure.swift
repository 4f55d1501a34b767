/// A result that is one number.
struct Figure {
    /// The key in JSON. It ends with the unit.
    let name: String
    let value: Double

    /// - Returns: nil for a figure that could not be measured.
    init?(_ name: String, _ value: Double?) {
        guard let value, value.isFinite else { return nil }
        self.name = name
        self.value = value
    }

    var row: [String] { [name.replacing("_", with: " "), Format.decimal(value)] }
}

extension LoadReport {
    mutating func note(_ name: String, _ value: Double?) {
        if let figure = Figure(name, value) { figures.append(figure) }
    }

    /// Notes the time and the servers' processor time that all sessions together took for something.
    mutating func noteCost(of name: String, since first: ProcessorSample) {
        let last = ProcessorSample.take(servers)
        note("\(name)_seconds", last.seconds(since: first))
        note(
            "\(name)_cpu_ms_per_session", last.serverSeconds(since: first).map { $0 * 1e3 / Double(plan.people.count) })
    }
}
