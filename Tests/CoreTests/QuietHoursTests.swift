import FluxCore
import Testing

struct QuietHoursTests {
    private func hours(_ start: String, _ end: String, _ zone: String = "Europe/Berlin") -> QuietHours? {
        QuietHours(in: ["quiet_hours": ["start": .string(start), "end": .string(end), "time_zone": .string(zone)]])
    }

    /// Berlin's clocks change in the nights to 28 March and 31 October 2027.
    @Test(arguments: [
        ("03-27T20:59", false), ("03-27T21:00", true), ("03-27T23:00", true), ("03-28T04:59", true),
        ("03-28T05:00", false), ("10-30T19:59", false), ("10-30T20:00", true), ("10-31T05:59", true),
        ("10-31T06:00", false),
    ])
    func aNightFollowsTheClocks(time: String, isQuiet: Bool) throws {
        let moment = try #require(Timestamp(iso8601: "2027-\(time):00Z"))
        #expect(hours("22:00", "07:00")?.includes(moment) == isQuiet)
        #expect(hours("07:00", "22:00")?.includes(moment) == !isQuiet)
    }

    @Test func wrongSettingsAreNone() {
        for start in ["07:00", "24:00", "22:60", "7:000", "+7:00", "-1:00", "2200", "२२:००"] {
            #expect(hours(start, "07:00") == nil, "\(start)")
        }
        #expect(hours("22:00", "07:00", "Nowhere/Land") == nil)
        #expect(QuietHours(in: [:]) == nil)
    }
}
