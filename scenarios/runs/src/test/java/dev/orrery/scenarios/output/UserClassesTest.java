package dev.orrery.scenarios.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UserClassesTest {
    @TempDir
    private Path directory = Path.of("");

    private String checksumOfDirectory(String content) throws IOException {
        Path classes = Files.createTempDirectory(directory, "classes");
        Files.writeString(Files.createDirectory(classes.resolve("shop")).resolve("Store.class"), content);
        return UserClasses.checksum(classes.toString());
    }

    @Test
    void changedClassChangesTheChecksum() throws IOException {
        assertNotEquals(checksumOfDirectory("correct"), checksumOfDirectory("broken"));
    }

    @Test
    void classesOfALaunchersLoaderCountInsteadOfTheClassPath() throws IOException {
        Path classes = Files.createDirectories(directory.resolve("a b+c/shop"));
        Files.writeString(classes.resolve("Store.class"), "correct");
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.resolve("a b+c").toUri().toURL()})) {
            assertEquals(checksumOfDirectory("correct"), UserClasses.checksum(UserClasses.classPath(loader)));
        }
    }

    @Test
    void jarHasTheChecksumOfItsClasses() throws IOException {
        Path jar = directory.resolve("shop.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("shop/"));
            out.putNextEntry(new JarEntry("shop/Store.class"));
            out.write("correct".getBytes(StandardCharsets.UTF_8));
        }

        assertEquals(checksumOfDirectory("correct"), UserClasses.checksum(jar.toString()));
    }
}
