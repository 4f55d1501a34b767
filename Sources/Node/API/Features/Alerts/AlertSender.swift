import FluxCommands
import FluxCore
import FluxStore
import Logging

/// Sends what `Alerts` has queued. It also keeps the administrators' addresses, to reach them while Postgres cannot commit.
///
/// Every node may run it at once. A direct message is sent once. A mail is repeated if its node dies just after sending it.
package actor AlertSender {
    /// With pauses that double from a minute, they last for 17 hours.
    private static let mailTries = 11

    private let services: Services
    private let database: Database
    private let push: WebPushClient
    private let mail: MailServer?
    private let origin: String
    private let deliveries: AlertDeliveries
    private var recipients: [AlertDeliveries.Recipient] = []
    private var devices: [LoginID: PushSubscription] = [:]

    package init(services: Services, database: Database, push: WebPushClient, mail: MailServer?, origin: String) {
        self.services = services
        self.database = database
        self.push = push
        self.mail = mail
        self.origin = origin
        deliveries = AlertDeliveries(database)
    }

    package nonisolated func mintID() throws -> Snowflake { try services.owners.mintID() }

    /// Tries all that is due, and only reads if that is nothing. A failure holds up only the later deliveries of its person and kind.
    /// - Parameter mailWorks: otherwise mails wait, and use up no tries.
    package func sendDue(mailWorks: Bool) async throws {
        // Read first, so that none of them is for an administrator who is newer than the list.
        let due = try await deliveries.due()
        try await refreshRecipients()
        var failure: (any Error)?
        for kind in [AlertDelivery.Kind.event, .message, .mail] {
            var failed: Set<UserID> = []
            for delivery in due where delivery.kind == kind && !failed.contains(delivery.user) {
                do {
                    if try await send(delivery, mailWorks: mailWorks) { try await deliveries.remove(delivery) }
                } catch {
                    failed.insert(delivery.user)
                    failure = failure ?? error
                }
            }
        }
        if let failure { throw failure }
    }

    /// Sends a mail and a push to the administrators that `told` lacks, without Postgres.
    /// - Returns: all who have been reached.
    package func sendDirectly(_ content: Alert.Content, told: Alerts.Told) async -> Alerts.Told {
        var reached = told
        let text = AlertText(title: content.heading, text: content.text, remedy: content.remedy)
        for person in recipients {
            for login in person.logins where !told.byPush.contains(person.id) {
                guard let device = devices[login] else { continue }
                let outcome = await push.record(for: person.id) { [push] in
                    try await push.send(text.push, topic: "alert", to: device, of: login)
                }
                if outcome == .sent { reached.byPush.insert(person.id) }
            }
            guard let mail, let address = person.email.flatMap(Mailbox.init), !told.byMail.contains(person.id) else {
                continue
            }
            do {
                try await mail.send(text.mail(to: address, origin: origin))
                reached.byMail.insert(person.id)
            } catch {
                services.logger.warning("an alert was not mailed: \(error)")
                if !error.isTemporary { reached.byMail.insert(person.id) }
            }
        }
        return reached
    }

    private func refreshRecipients() async throws {
        let people = try await deliveries.recipients()
        var found: [LoginID: PushSubscription] = [:]
        for login in people.flatMap(\.logins) { found[login] = try await push.subscriptions.find(of: login) }
        // The client keeps the key from then on.
        if !found.isEmpty { _ = try await push.key() }
        (recipients, devices) = (people, found)
    }

    /// Whether the delivery is done with.
    private func send(_ delivery: AlertDelivery, mailWorks: Bool) async throws -> Bool {
        guard let person = recipients.first(where: { $0.id == delivery.user }) else { return true }
        switch delivery.kind {
        case .event: try await showAlerts(to: person.id)
        case .message:
            try await SystemMessages(services: services, database: database).send(
                AlertText(delivery), id: delivery.id, to: delivery.user, isSilent: delivery.isSilent, skipsRepeat: true)
        case .mail:
            guard let address = person.email.flatMap(Mailbox.init) else { return true }
            // Another node may have a mail server.
            guard let mail else { return delivery.id.timestamp < Timestamp.now().adding(seconds: -86_400) }
            guard mailWorks, try await deliveries.claim(delivery) else { return false }
            do {
                try await mail.send(AlertText(delivery).mail(to: address, origin: origin))
            } catch {
                let isRetried = error.isTemporary && delivery.tries + 1 < Self.mailTries
                services.logger.warning("an alert was not mailed\(isRetried ? " and will be retried" : ""): \(error)")
                return !isRetried
            }
        }
        return true
    }

    private func showAlerts(to user: UserID) async throws {
        try await services.publishCurrent(to: user) { [database] in
            let alerts = try await Alerts(database).list()
            let administers = try await AdministeredUsers(database).administrators().contains(user)
            return [
                "announcement": try await AdminState(database).current()[.announcement] ?? .null,
                "alerts": .array(administers ? alerts : []),
            ]
        }
    }
}
