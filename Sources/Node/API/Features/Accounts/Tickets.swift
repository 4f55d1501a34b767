import FluxCore
import FluxSecurity
import FluxStore

/// Issues and redeems `AccountTickets` as text: 256 random bits each.
struct Tickets: Sendable {
    let store: AccountTickets
    private let users: Users

    init(_ database: Database) {
        store = AccountTickets(database)
        users = Users(database)
    }

    /// Throws 429 during the purpose's pause.
    func issue(_ purpose: AccountTickets.Purpose, to holder: String, detail: String? = nil) async throws -> String {
        let text = SecureRandom.text(byteCount: 32)
        guard try await store.insert(Digest.sha256(text.utf8), purpose, holder: holder, detail: detail ?? "") else {
            throw APIError.rateLimited(retryAfter: Double(purpose.pauseSeconds))
        }
        return text
    }

    /// Throws `badTicket`.
    func read(_ text: String, _ purpose: AccountTickets.Purpose, spending: Bool) async throws -> AccountTickets.Ticket {
        guard let ticket = try await store.find(Digest.sha256(text.utf8), purpose, spending: spending) else {
            throw APIError.badTicket
        }
        return ticket
    }

    /// The ticket's holder. A mailed ticket is void once the person has another address.
    @discardableResult
    func user(of text: String, _ purpose: AccountTickets.Purpose, spending: Bool) async throws -> User {
        let ticket = try await read(text, purpose, spending: spending)
        guard let id = Snowflake(ticket.holder), let user = try await users.find(id),
            ticket.detail.isEmpty || ticket.detail == user.email
        else { throw APIError.badTicket }
        return user
    }
}

extension APIError {
    /// A sign-in also gets it if its cookie is missing, or does not match `state` and `iss`.
    static let badTicket = APIError(status: 400, code: 50014, message: "This link or ticket is used up or has expired.")
}
