/// A failure of `flux bot run`, as a sentence for the user. It holds no token and no password.
struct BotRunError: Error, Equatable, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}
