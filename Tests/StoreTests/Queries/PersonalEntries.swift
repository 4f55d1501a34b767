import FluxCore

@testable import FluxStore

extension Statement {
    static func setNote(_ note: String, userID: UserID, about otherID: UserID) -> Statement {
        PersonalTable.notes.setting(otherID, to: note.isEmpty ? nil : Array(note.utf8), of: userID)
    }

    static func setGuildSettings(_ settings: [UInt8], userID: UserID, guildID: GuildID) -> Statement {
        PersonalTable.guildSettings.setting(guildID, to: settings, of: userID)
    }
}

extension Database {
    func entries(_ table: PersonalTable, of userID: UserID) async throws -> PersonalTable.Entries {
        try PersonalTable.read(await run(PersonalTable.listing([userID])))[table] ?? [:]
    }

    func notes(of userID: UserID) async throws -> [UserID: String] {
        try await entries(.notes, of: userID).mapValues { String(decoding: $0, as: UTF8.self) }
    }
}
