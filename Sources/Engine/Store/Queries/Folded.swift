/// SQL that ignores letter case, whatever the database's locale. Each function takes SQL expressions. `LocaleTests` forbids
/// Postgres's own ways, which know only ASCII in the locale C, and make another letter of `I` in Turkish.
enum Folded {
    /// What the indexes of e-mail addresses hold.
    static func address(_ text: String) -> String { "fold_case(\(text) COLLATE \"C\")" }

    static func isAddress(_ column: String, _ parameter: String) -> String {
        "\(address(column)) = \(address(parameter))"
    }

    /// A name without its case and accents, to search or to sort.
    static func name(_ text: String) -> String {
        #"regexp_replace(fold_case((\#(text)) COLLATE "C"), '[\u0300-\u036F]', '', 'g')"#
    }

    /// Whether the parameter is a part of one of the names. The subquery folds it only once.
    static func names(_ names: String..., contain parameter: String) -> String {
        let all = name("concat_ws(chr(10), \(names.joined(separator: ", ")))")
        return "(\(parameter) = '' OR strpos(\(all), (SELECT \(name(parameter)))) > 0)"
    }

    /// Whether the parameter is a part of a column that stores a folded name. Postgres can estimate LIKE, but not `strpos`.
    static func column(_ column: String, contains parameter: String) -> String {
        #"\#(column) LIKE ('%' || regexp_replace(\#(name(parameter)), '[\\%_]', '\\\&', 'g') || '%')"#
    }

    /// The same for a column with an index of its bigrams, which only a statement that is `replanned` can use.
    static func indexedColumn(_ column: String, contains parameter: String) -> String {
        let hasBigrams = "length(\(name(parameter))) < 2 OR bigrams(\(column)) @> bigrams(\(name(parameter)))"
        return "(\(Self.column(column, contains: parameter)) AND (\(hasBigrams)))"
    }
}
