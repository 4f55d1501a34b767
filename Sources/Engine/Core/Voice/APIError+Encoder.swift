/// The refusals of WHIP that both the routes and the channel's owner need (protocol 9.8).
extension APIError {
    package static let unknownStreamKey = APIError(
        status: 401, code: 40101,
        message: "The stream key is wrong or has ended. Choose Stream with OBS in a call, and copy the Bearer Token.")
    package static let encoderNotAllowed = APIError(
        status: 403, code: 40102, message: "Join a call and choose Stream with OBS there. Then start streaming again.")
    package static let screenIsShared = APIError(
        status: 409, code: 40103, message: "Stop sharing your screen in the browser. Then start streaming again.")
    package static let callIsConnecting = APIError(
        status: 503, code: 40104, message: "Your browser is not connected to the call yet. Try again in a moment.",
        retryAfter: 2)
    /// Status 400, 422 or 503: the encoder's offer is invalid, browsers could not play it, or the node has too many
    /// encoders. The media engine itself explains it to the browser.
    package static let refusedOfferCode = 50102

    package init(_ problem: EncoderProblem) {
        switch problem.code {
        case .noSeat: self = .callIsConnecting
        case .full: self.init(status: 503, code: Self.refusedOfferCode, message: problem.message, retryAfter: 30)
        default:
            self.init(status: problem.code == .offer ? 400 : 422, code: Self.refusedOfferCode, message: problem.message)
        }
    }

    /// The `d` of STREAM_REFUSAL.
    package var streamRefusal: JSON { ["code": JSON(code), "message": .string(message)] }
}
