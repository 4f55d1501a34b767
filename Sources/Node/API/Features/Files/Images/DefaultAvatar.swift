/// The pictures of users who have none: a light figure on one of six colours.
enum DefaultAvatar {
    /// The PNGs, numbered as clients number them.
    static let pictures = (0..<6).map { EmbeddedPicture("default_avatar_\($0)").bytes }
}
