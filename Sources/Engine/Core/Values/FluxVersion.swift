/// The version of this build.
public enum FluxVersion {
    /// As `flux --version` prints it.
    public static let text = "0.1.0"
}
