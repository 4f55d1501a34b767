extension Schema {
    static let emptyList: Schema = .list(.object, 0, 0)
}
