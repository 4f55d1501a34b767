import FluxCore

/// Counts of the misbehaving clients' actions and their results.
struct HostileTally: Sendable {
    var visits: [HostileHabit: Int] = [:]
    /// Sessions that were taken up again, and that could not be.
    var resumptions = 0
    var refusals = 0
    /// Pages of members that came.
    var memberPages = 0
    /// By close code; 0 for connections that the server ended without one.
    var closes: [Int: Int] = [:]

    var total: Int { visits.values.reduce(0, +) }

    mutating func add(_ other: HostileTally) {
        visits.merge(other.visits, uniquingKeysWith: +)
        closes.merge(other.closes, uniquingKeysWith: +)
        resumptions += other.resumptions
        refusals += other.refusals
        memberPages += other.memberPages
    }

    var text: String {
        let habits = HostileHabit.allCases.map { "\($0.rawValue) \(visits[$0] ?? 0)" }
        let codes = closes.sorted { $0.key < $1.key }.map { "\($0.key == 0 ? "no code" : "\($0.key)") \($0.value)" }
        return
            "hostile clients: \(habits.joined(separator: ", ")); sessions resumed \(resumptions), refused \(refusals); "
            + "pages of members \(memberPages); closed by the server: \(codes.isEmpty ? "none" : codes.joined(separator: ", "))"
    }

    var json: JSON {
        func numbers(_ counts: [(String, Int)]) -> JSON {
            .object(JSONObject(counts.map { JSONObject.Member(key: $0.0, value: JSON($0.1)) }))
        }
        return [
            "visits": numbers(HostileHabit.allCases.map { ($0.rawValue, visits[$0] ?? 0) }),
            "resumptions": JSON(resumptions), "refusals": JSON(refusals), "member_pages": JSON(memberPages),
            "closes": numbers(closes.sorted { $0.key < $1.key }.map { ("\($0.key)", $0.value) }),
        ]
    }
}
