import FluxCore
import Testing

@testable import FluxAPI

/// The sender's name, and the schedule of retries.
struct MailTests {
    @Test func aNameStaysTextInTheHeader() throws {
        #expect(MailSender("a@b.org")?.header == "a@b.org")
        #expect(MailSender(#""Club, Inc." <a@b.org>"#)?.header == #""Club, Inc." <a@b.org>"#)
        #expect(MailSender(#"The "A" Club <a@b.org>"#)?.header == #""The \"A\" Club" <a@b.org>"#)
        let long = try #require(MailSender(String(repeating: "ö", count: 100) + " <a@b.org>"))
        #expect("From: \(long.header)".split(separator: "\r\n").allSatisfy { $0.utf8.count <= 76 })
        for text in ["Club", "Club <>", "Club <a@b.org", "A\r\nBcc: c@d.org <a@b.org>"] {
            #expect(MailSender(text) == nil)
        }
    }

    @Test func threeRetriesInABoundedQueue() {
        var retries = MailRetries<Int>()
        let now = Timestamp.now()
        let added = (1...4).map { retries.add($0, failures: $0, at: now) }
        #expect(added == [true, true, true, false])
        let seconds: [Int64] = [59, 60, 299, 300, 899, 900]
        let due = seconds.map { retries.takeDue(at: now.adding(seconds: $0))?.mail }
        #expect(due == [nil, 1, nil, 2, nil, 3])
        let taken = (0..<300).filter { retries.add($0, failures: 1, at: now) }
        #expect(taken.count == MailRetries<Int>.limit)
    }
}
