import FluxCore
import FluxStore
import HTTPTypes
import NIOConcurrencyHelpers

/// The cookie that opens attachments for as long as a browser's login lasts. The access token is not enough, because only a script can
/// renew it, and neither a picture nor a bookmark runs one.
///
/// It holds the sealed ids of the user and the login, and costs each node one query in five minutes. `EndedLogins` covers that time.
final class FileCookies: Sendable {
    private static let purpose = "file cookie"
    private static let lifetime = Duration.seconds(300)

    private let system: AccountSystem
    private let checked = NIOLockedValueBox(GenerationCache<LoginID, Void>(generationLimit: 4_096))

    init(_ system: AccountSystem) { self.system = system }

    /// Nil without a data key.
    static func value(for userID: UserID, login loginID: LoginID, sealer: Sealer) -> String? {
        sealer.cipher?.seal(Array("\(userID) \(loginID)".utf8), purpose: purpose)
            .map { String(decoding: $0, as: UTF8.self) }
    }

    /// Nil without the cookie, and if its login has ended.
    func user(in fields: HTTPFields) async throws -> UserID? {
        guard let value = SessionCookies.fileToken(in: fields),
            let opened = system.database.sealer.cipher?.open(Array(value.utf8), purpose: Self.purpose)
        else { return nil }
        let ids = String(decoding: opened, as: UTF8.self).split(separator: " ").compactMap { Snowflake(String($0)) }
        guard ids.count == 2 else { return nil }
        let (userID, loginID, now) = (ids[0], ids[1], system.now())
        if checked.withLockedValue({ $0.find(loginID, at: now) }) == nil {
            guard try await Logins(system.database).isAnyCurrent([loginID], of: userID) else { return nil }
            checked.withLockedValue { $0.insert((), for: loginID, lifetime: Self.lifetime, from: now) }
        }
        try await system.ended.waitUntilCurrent()
        return system.ended.contains(loginID) ? nil : userID
    }
}
