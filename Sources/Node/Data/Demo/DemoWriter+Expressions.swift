import FluxAPI
import FluxCore
import FluxStore
import Foundation

extension DemoWriter {
    /// Makes an emoji and a sticker of each picture. Returns the emoji by name.
    mutating func writeExpressions(_ pictures: [EmbeddedPicture], in guild: Guild) async throws -> [String: EmojiID] {
        var emojis: [String: EmojiID] = [:]
        for file in pictures {
            let (name, picture) = (file.name, file.bytes)
            let emoji = GuildEmoji(
                id: identifiers.next(at: guild.createdAt), guildID: guild.id, name: name, creatorID: guild.ownerID)
            _ = try await images.keepEmoji(
                .string("data:image/png;base64," + Data(picture).base64EncodedString()), as: emoji.id)
            emojis[name] = emoji.id
            let id = identifiers.next(at: guild.createdAt)
            var sticker = Sticker(
                id: id, guildID: guild.id, format: try await images.keepSticker(picture, as: id),
                creatorID: guild.ownerID)
            (sticker.name, sticker.tags) = (name.capitalized, name)
            statements += [.putEmoji(emoji), .putSticker(sticker)]
        }
        return emojis
    }

    mutating func writeSounds(in guild: Guild) async throws {
        for source in DemoSound.all {
            var sound = SoundboardSound(
                id: identifiers.next(at: guild.createdAt), guildID: guild.id, creatorID: guild.ownerID)
            (sound.name, sound.emoji) = (source.name, .standard(source.emoji))
            try await images.keep(source.mp3(), ofType: "audio/mpeg", ofExpression: sound.id)
            statements.append(.putSound(sound))
        }
    }
}
