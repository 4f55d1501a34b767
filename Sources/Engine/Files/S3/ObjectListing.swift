/// One page of S3's ListObjectsV2. XML escapes every `<` in a text, so searching for tags is enough.
struct ObjectListing: Equatable {
    /// Enough for 1,000 keys of S3's greatest length.
    static let byteLimit = 8 << 20

    /// The keys that can be ours, without the prefix.
    let keys: [ObjectKey]
    /// The token of the next page; nil on the last.
    let continuation: String?

    init(_ xml: [UInt8], prefix: String) throws(StorageError) {
        let elements = xml.split(separator: UInt8(ascii: "<"))
        func texts(_ tag: String) -> [String] {
            elements.filter { $0.starts(with: tag.utf8) }.map {
                String(decoding: $0.dropFirst(tag.utf8.count), as: UTF8.self)
            }
        }
        keys = texts("Key>" + prefix).compactMap { name in
            ObjectKey(path: name).flatMap { $0.description == name ? $0 : nil }
        }
        let isLast = texts("IsTruncated>") == ["false"]
        continuation = isLast ? nil : texts("NextContinuationToken>").first?.replacing("&amp;", with: "&")
        guard isLast || continuation != nil, !texts("/ListBucketResult>").isEmpty else {
            throw .unavailable("the list of the bucket is incomplete")
        }
    }
}
