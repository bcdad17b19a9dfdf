package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.project.ProjectFiles;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckProvider;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProviderErrorMessagesTest {
    @TempDir
    private Path folder = Path.of("");

    /** A provider whose constructor fails. */
    public static final class Failing implements CheckProvider {
        /** Throws an exception. */
        public Failing() {
            throw new IllegalStateException("no settings");
        }

        @Override
        public List<Check> checks() {
            return List.of();
        }
    }

    @Test
    void messageNamesFileClassAndCause() throws IOException {
        assertEquals(
                "dev.example.Missing, which is not on the class path", explain("# mine\ndev.example.Missing  # new"));
        assertEquals(
                ProjectFiles.class.getName() + ", which does not implement " + CheckProvider.class.getName(),
                explain(ProjectFiles.class.getName()));
        String failing = explain(Failing.class.getName());
        assertEquals(
                Failing.class.getName()
                        + ", which cannot be instantiated: java.lang.IllegalStateException: no settings, at",
                failing == null ? null : failing.replaceFirst(" at .*", " at"));
    }

    @Test
    void linkageErrorInTheCodeOfAUserIsExplained() {
        String explained = String.valueOf(explainLinkageErrorIn("com.example.Store"));

        assertTrue(explained.contains("com.example.Store.cluster(Store.java:7)"), explained);
    }

    @Test
    void linkageErrorInOrreryIsNotExplained() {
        assertNull(explainLinkageErrorIn("dev.orrery.Store"));
    }

    private @Nullable String explainLinkageErrorIn(String className) {
        Error error = new NoSuchMethodError();
        error.setStackTrace(new StackTraceElement[] {new StackTraceElement(className, "cluster", "Store.java", 7)});
        return ProviderErrorMessages.explain(error, getClass().getClassLoader());
    }

    @Test
    void otherErrorsAreNotExplained() {
        assertNull(ProviderErrorMessages.explain(
                new StackOverflowError(), getClass().getClassLoader()));
    }

    /** Returns the explanation for a class path with this list of providers. */
    private @Nullable String explain(String providers) throws IOException {
        Path file = Files.createDirectories(folder.resolve("an own jar/META-INF/services"))
                .resolve(CheckProvider.class.getName());
        Files.writeString(file, providers);
        URL[] own = {folder.resolve("an own jar").toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(own, getClass().getClassLoader())) {
            ServiceConfigurationError error = assertThrows(
                    ServiceConfigurationError.class,
                    () -> ServiceLoader.load(CheckProvider.class, loader).forEach(provider -> {}));
            String explained = ProviderErrorMessages.explain(error, loader);
            String start = file + " lists the class ";
            return explained != null && explained.startsWith(start) ? explained.substring(start.length()) : explained;
        }
    }
}
