import FluxCluster
import FluxCore
import FluxStore

@testable import FluxCommands
@testable import FluxRealtime

extension WireSample {
    private static let peer = PeerNotice(senderID: a, half: RelationshipHalf(version: b, want: c, blocks: true))

    /// The cases of what travels in streams, outboxes and channels' tasks.
    static var notices: [WireSample] {
        let lists: [[any WireCodable]] = [
            Audience.Tag.allCases.flatMap { samples($0) } as [Audience],
            StreamControl.Tag.allCases.flatMap { samples($0) } as [StreamControl],
            ChannelTask.Tag.allCases.flatMap { samples($0) } as [ChannelTask],
            GuildNotice.Tag.allCases.flatMap { samples($0) } as [GuildNotice],
            UserNotice.Tag.allCases.flatMap { samples($0) } as [UserNotice],
        ]
        return lists.joined().map { WireSample($0) }
    }

    private static func purge(of authorIDs: [UserID], _ keeping: PurgeKeeping = PurgeKeeping()) -> GuildNotice {
        .purge(
            MessagePurge(
                authorIDs: authorIDs, since: Timestamp(milliseconds: 1), until: Timestamp(milliseconds: 2),
                keeping: keeping))
    }

    private static func samples(_ tag: Audience.Tag) -> [Audience] {
        switch tag {
        case .everyone: [.everyone]
        case .viewers: [.viewers(of: a)]
        case .onlyViewers: [.onlyViewers(of: a, notOf: b)]
        case .users: [.users([a])]
        case .threadReaders: [.threadReaders([a], parent: b)]
        case .nobody: [.nobody]
        }
    }

    private static func samples(_ tag: StreamControl.Tag) -> [StreamControl] {
        switch tag {
        case .access: [.access([])]
        case .memberRemoved: [.memberRemoved(a)]
        case .streamEnded: [.streamEnded]
        case .guildJoined: [.guildJoined(a)]
        case .guildLeft: [.guildLeft(a)]
        case .loginEnded: [.loginEnded(a)]
        case .credentialsRevoked: [.credentialsRevoked]
        case .broken: [.broken]
        case .forgotten: [.forgotten([a])]
        }
    }

    private static func samples(_ tag: ChannelTask.Tag) -> [ChannelTask] {
        switch tag {
        case .markStarter: [.markStarter(a)]
        case .alert: [.alert(about: a, in: b, ["a": 1])]
        case .followed: [.followed(followed, by: a)]
        case .announceJoin: [.announceJoin(a)]
        case .messageMoved: [.messageMoved(to: a, author: b, by: c)]
        case .once: [.once(key: a, .markStarter(b))]
        }
    }

    private static func samples(_ tag: GuildNotice.Tag) -> [GuildNotice] {
        switch tag {
        case .userChanged: [.userChanged(a)]
        case .formerMembers: [.formerMembers([a, b])]
        case .task: [.task(a, .markStarter(b))]
        case .ruleHit: [.ruleHit(rule: a, by: b, ["a": 1])]
        case .purgeOne: [purge(of: [a])]
        case .keptPurge: [purge(of: [a], PurgeKeeping(itemIDs: [a: b], deletedBy: c, isUndo: true))]
        case .restoreMessages: [.restoreMessages]
        case .purgeMany: [purge(of: [a, b])]
        }
    }

    private static func samples(_ tag: UserNotice.Tag) -> [UserNotice] {
        switch tag {
        case .peer: [.peer(peer)]
        case .membership: [.membership(a)]
        case .conversation: [.conversation(a)]
        case .joinRequest: [.joinRequest(.guildJoinRequestCreate, ["a": 1])]
        case .peerChanged: [.peerChanged(UserID(7), [ChannelID(3)])]
        case .receiptsWithdrawn: [.receiptsWithdrawn([ChannelID(3)])]
        }
    }
}
