/// One numbered step of the schema, embedded in the program. Once released, a step is never changed: the next one
/// corrects it. Steps expand first and contract a release later, so that two versions of a node can run side by side.
///
/// The build generates `all`, which has every step in order, from the files of the folder `Migrations` (`embed-migrations`).
public struct Migration: Sendable {
    /// Counts from 1, without gaps.
    public let number: Int
    /// The migration's topic; the rest of the file's name.
    public let name: String
    /// A program that knows the steps up to this one works on a database that has this step (I10). A step that only expands
    /// repeats that of the step before it. One that contracts names the step from which on nobody uses what it takes away.
    let oldestReader: Int
    /// The SQL text in UTF-8.
    let sql: [UInt8]

    init(_ number: Int, _ name: String, oldestReader: Int, sql: String) {
        self.number = number
        self.name = name
        self.oldestReader = oldestReader
        self.sql = Array(sql.utf8)
    }
}
