package dev.orrery.programs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * A jar that {@code java -jar} can start.
 *
 * @param files the real paths of the jar and of the class path in its manifest
 * @param classes finds the classes of these files, and no others but those of the JDK and of Orrery
 */
record ExecutableJar(String mainClass, List<String> files, ClassLoader classes) {
    private record Version(Path file, FileTime modified) {}

    /** Rewritten classes are cached by their loader, so all runs share one loader for a jar. */
    private static final Map<Version, ExecutableJar> OPENED = new ConcurrentHashMap<>();

    /**
     * Opens a jar.
     *
     * @throws IllegalArgumentException if the file is missing, is not a jar, or has no main class
     */
    static ExecutableJar open(Path given) {
        if (!Files.isRegularFile(given)) {
            throw new IllegalArgumentException("there is no jar at " + given.toAbsolutePath()
                    + ": build it before the test runs. In Maven, name the test …IT and run it with Failsafe");
        }
        try {
            return OPENED.computeIfAbsent(
                    new Version(given.toRealPath(), Files.getLastModifiedTime(given)), version -> read(version.file()));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static ExecutableJar read(Path file) {
        try (JarFile jar = new JarFile(file.toFile())) {
            Manifest manifest = jar.getManifest();
            Attributes entries = manifest == null ? new Attributes() : manifest.getMainAttributes();
            String main = entries.getValue(Attributes.Name.MAIN_CLASS);
            if (main == null) {
                throw new IllegalArgumentException(file + " is not executable, because its manifest has no Main-Class."
                        + " For Spring Boot, add the repackage goal of spring-boot-maven-plugin");
            }
            List<String> files = new ArrayList<>(List.of(file.toString()));
            for (String entry : String.valueOf(entries.getOrDefault(Attributes.Name.CLASS_PATH, ""))
                    .split(" ", -1)) {
                URI resolved = file.toUri().resolve(entry);
                if (!entry.isEmpty() && "file".equals(resolved.getScheme())) {
                    files.add(Path.of(resolved).toString());
                }
            }
            return new ExecutableJar(
                    main.strip(), List.copyOf(files), new Classes(file.toUri().toURL()));
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(
                    "cannot read " + file + " as a jar: " + unreadable.getMessage(), unreadable);
        }
    }

    private static final class Classes extends URLClassLoader {
        Classes(URL jar) {
            super(new URL[] {jar}, getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith("dev.orrery.")
                    ? ExecutableJar.class.getClassLoader().loadClass(name)
                    : super.findClass(name);
        }
    }
}
