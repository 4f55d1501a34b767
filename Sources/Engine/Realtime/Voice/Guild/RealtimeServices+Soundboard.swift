import FluxCluster
import FluxCommands
import FluxCore

extension RealtimeServices {
    /// A guild's list of sound objects.
    func sounds(of id: GuildID, for caller: Caller) async throws -> JSON? {
        let reply: CommandReply
        do {
            reply = try await guild(id).perform(GuildCommand(caller: caller, operation: .sound(.list, id)))
        } catch CallError.unknownTarget {
            reply = try await listSoundsBesideOlderOwner(for: caller, in: id)
        }
        return try JSON.parse(reply.body)["items"]
    }

    /// An owner of wire version 8 or less has no sounds, and libraries ask unprompted. It still refuses strangers.
    func listSoundsBesideOlderOwner(for caller: Caller, in id: GuildID) async throws -> CommandReply {
        _ = try await guild(id).perform(GuildCommand(caller: caller, operation: .access(.none)))
        return .ok { $0.json(["items": []]) }
    }
}
