/// Why a multipart body was refused.
public enum MultipartError: Error, Sendable, Hashable {
    /// A limit was passed.
    case tooLarge
    /// More parts or files than allowed.
    case tooManyParts
    /// A part's header is beyond `CharacterLimits`, as the sentence says.
    case tooManyMarks(String)
    /// A part's header is in another encoding.
    case notUTF8
    /// The bytes are no multipart/form-data.
    case malformed
    /// The body ended before its closing delimiter.
    case truncated
}
