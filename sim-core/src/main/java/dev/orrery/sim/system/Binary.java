package dev.orrery.sim.system;

/**
 * An installed program that a run executes. A seed reproduces a run only with the same binaries.
 *
 * @param version the first line that it prints for {@code --version}; empty if it is a script or has no such option
 * @param sha256 the hash of the file, in hexadecimal
 */
public record Binary(String path, String version, String sha256) {
    /** Returns the version and the hash. */
    public String describe() {
        return (version.isEmpty() ? "" : version + ", ") + "SHA-256 " + sha256;
    }
}
