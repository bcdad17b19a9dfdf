package dev.orrery.scenarios.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A checked-in file with the expected output of a test. {@code mvn -Dquick -Paccept verify} rewrites all such files. */
public final class GoldenFile {
    /** The tag of tests that compare golden files. */
    public static final String TAG = "golden";

    private GoldenFile() {}

    /** Returns whether this build rewrites golden files instead of comparing them. */
    public static boolean isRewriting() {
        return Boolean.getBoolean("orrery.rewrite");
    }

    /** Asserts that a file has the given content, or writes that content if this build rewrites golden files. */
    public static void assertContent(Path file, String actual) throws IOException {
        if (isRewriting()) {
            Files.writeString(file, actual);
        } else {
            assertEquals(
                    Files.readString(file).replace("\r\n", "\n"),
                    actual,
                    file
                            + " differs. If you intended this, run 'mvn -Dquick -Paccept verify', and explain the change in your commit message");
        }
    }
}
