import FluxCommands
import FluxCore
import FluxSecurity
import FluxStore
import Foundation
import Hummingbird
import NIOCore

/// Stream keys, and the WHIP routes that they open (protocol 9.8).
public struct StreamKeyFeature: Feature {
    public let tag = "Voice"
    private let services: Services
    private let keys: EncoderKeys

    public init(services: Services, database: Database) {
        self.services = services
        keys = EncoderKeys(database)
    }

    public var routes: [Route] {
        Route(
            .post, "/channels/{channel}/stream-key", "Let one's stream key stream into a call", access: .person,
            limit: .applicationCreate, body: ["reset?": .bool], response: ["url": .text, "token": .text],
            errors: [40032, 50100],
            notes: """
                The caller must be in the call, with STREAM. `reset` replaces the key, and stops its stream.
                """
        ) { try await allow($0) }
        Route(
            .delete, "/channels/{channel}/encoder", "Stop streaming from an encoder", access: .person, errors: [40032],
            notes: "The encoder is no longer allowed."
        ) { request in
            try await services.perform(.encoder(.disallow), on: request.id("channel"), request)
        }
        Route(
            .post, "/whip", "Start a WHIP stream", access: .anyone, limit: .search, responses: [201: .text],
            mediaType: WHIP.mediaType, errors: [30101, 40101, 40102, 40103, 40104, 50100, 50101, 50102],
            notes: """
                It takes the stream key as `Authorization: Bearer`, and an `application/sdp` offer of up to 32 KiB.
                `Location` has the stream's path. A person can make 20 offers a minute. Pages of any origin may call it.
                """
        ) { try await start($0) }
        Route(
            .delete, "/whip/{stream}", "End a WHIP stream", access: .anyone, limit: .search, responses: [200: nil],
            errors: [10049, 40101], notes: "It takes the stream key. The encoder stays allowed."
        ) {
            request in
            let (key, _) = try await key(of: request)
            _ = try await perform(.stop, key, ["stream_id": JSON(request.id("stream"))])
            return APIResponse(status: 200)
        }
        // RFC 9725 (4.1) asks for these two.
        Route(.get, "/whip", "Check the WHIP endpoint", access: .anyone) { _ in .noContent }
        Route(.get, "/whip/{stream}", "Check a WHIP stream", access: .anyone) { _ in .noContent }
        Route(
            .patch, "/whip/{stream}", "Refuse an ICE update of a WHIP stream", access: .anyone,
            notes: "It always answers 405, because the server needs no candidates and does not restart ICE."
        ) { _ in
            var response = APIResponse.refusal(.noICEUpdates)
            response.headers[.allow] = "GET, HEAD, DELETE, OPTIONS"
            return response
        }
    }

    private func allow(_ request: APIRequest) async throws -> APIResponse {
        var reader = BodyReader(try await request.json())
        let resets = reader.bool("reset").value ?? false
        try reader.finish()
        guard let loginID = try request.caller.loginID else { throw APIError.unauthorized }
        let key = try EncoderKeys.Key(loginID: loginID, userID: request.caller.userID, channelID: request.id("channel"))
        _ = try await perform(.allow, key, ["login_id": JSON(loginID)])
        let new = SecureRandom.text(byteCount: 32)
        let guildID = try await services.owners.guild(of: key.channelID)
        guard let token = try await keys.show(key, in: guildID, new: (new, Digest.sha256(new.utf8)), replacing: resets)
        else { throw APIError.missingAccess }
        if resets { _ = try await perform(.stop, key, [:]) }
        return .secret(["url": .string(services.mediaBase.origin + WHIP.path), "token": .string(token)])
    }

    /// Encoders rarely show a refusal's text, so the key's owner gets it too.
    private func start(_ request: APIRequest) async throws -> APIResponse {
        let (key, digest) = try await key(of: request)
        do {
            guard request.contentType == WHIP.mediaType else { throw APIError.notAnOffer }
            let offer = String(buffer: try await BodyCollector.collect(request.http, limit: WHIP.offerBytes))
            // The sender decides how long the body takes (I7).
            _ = try await self.key(of: request)
            let id = try services.owners.mintID()
            let reply = try await perform(
                .start, key,
                [
                    "login_id": JSON(key.loginID), "digest": .string(Data(digest).base64EncodedString()),
                    "stream_id": JSON(id), "sdp": .string(offer),
                ])
            guard let answer = try JSON.parse(reply.body)["sdp"]?.stringValue else { throw APIError.internalFailure }
            return APIResponse(
                status: 201,
                headers: [.contentType: WHIP.mediaType, .location: "\(WHIP.path)/\(id)", .cacheControl: "no-store"],
                body: ResponseBody(byteBuffer: ByteBuffer(string: answer)))
        } catch let error as APIError {
            if error.code != APIError.refusedOfferCode {
                await services.announce(.streamRefusal, error.streamRefusal, to: key.userID)
            }
            throw error
        }
    }

    private func key(of request: APIRequest) async throws -> (key: EncoderKeys.Key, digest: [UInt8]) {
        guard let digest = WHIP.token(in: request.http.headers).map({ Digest.sha256($0.utf8) }),
            let key = try await keys.find(digest)
        else { throw APIError.unknownStreamKey }
        return (key, digest)
    }

    private func perform(_ operation: EncoderOperation, _ key: EncoderKeys.Key, _ body: JSON) async throws
        -> CommandReply
    {
        let command = ChannelCommand(
            caller: Caller(userID: key.userID, isBot: false), operation: .encoder(operation), body: body)
        do {
            return try await services.owners.perform(command, on: key.channelID)
        } catch let error as APIError where operation == .start && error == .unknownChannel {
            // A 404 would say that the address is wrong.
            throw APIError.encoderNotAllowed
        }
    }
}
