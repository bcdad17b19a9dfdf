package dev.orrery.scenarios.version;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Properties;

/**
 * The version of the program and the commit it was built from.
 *
 * @param number the release, such as {@code 0.1.0}
 * @param commit the short commit, followed by {@code +changes} when the sources differed from it; empty when the
 *     program was built outside a repository
 */
public record Version(String number, Optional<String> commit) {

    /** Reads the version from the resources that the build has written. An IDE's build has no commit. */
    public static Version current() {
        String number = read("version.properties", "number");
        if (number.isEmpty()) {
            throw new IllegalStateException(
                    "version.properties is missing from the class path: the build is incomplete");
        }
        return of(number, read("commit.properties", "commit"));
    }

    private static String read(String resource, String key) {
        Properties properties = new Properties();
        try (InputStream in = Version.class.getResourceAsStream(resource)) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + resource, e);
        }
        return properties.getProperty(key, "");
    }

    /** Creates a version from the values of the build; the commit is empty outside a repository. */
    static Version of(String number, String commit) {
        return new Version(number, Optional.of(commit).filter(id -> !id.isEmpty()));
    }

    /** Returns the version for results and traces, such as {@code 0.1.0+g4d5e6f7}. */
    public String stamp() {
        return commit.map(id -> number + "+g" + id.replace('+', '.')).orElse(number);
    }

    /** Returns the version for people, such as {@code 0.1.0 (4d5e6f7)}. */
    @Override
    public String toString() {
        return commit.map(id -> number + " (" + id + ")").orElse(number);
    }
}
