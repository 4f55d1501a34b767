import FluxAPI
import FluxCore
import FluxRealtime

/// Ends gateway sessions whose login or token has ended.
struct RealtimeRevoker: SessionRevoker {
    let realtime: Realtime

    /// After a failure, the gateway closes the login's connections at their next frame.
    func loginEnded(_ loginID: LoginID, of userID: UserID) async {
        try? await realtime.loginEnded(loginID, of: userID)
    }

    /// After a failure, the gateway closes the bot's connections at a heartbeat.
    func credentialsRevoked(of userID: UserID) async {
        try? await realtime.credentialsRevoked(of: userID)
    }
}
