package dev.orrery.scenarios.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Linked classes behave as those that Java links itself. */
final class LinkerTest {
    private static final String PACKAGE = "dev/orrery/scenarios/link/";

    @Test
    void lambdasAndRecordsGiveTheResultsOfTheJdk() throws Exception {
        Map<String, byte[]> files = sample();
        Linker.link(files);
        ClassLoader linked = new ClassLoader(ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                byte[] bytes = files.get(name.replace('.', '/') + ".class");
                return bytes == null ? super.findClass(name) : defineClass(name, bytes, 0, bytes.length);
            }
        };

        Object sample =
                linked.loadClass(Sample.class.getName()).getConstructor().newInstance();

        assertTrue(files.containsKey(PACKAGE + "Sample$$Lambda0.class"), files.keySet()::toString);
        assertEquals(new Sample().get(), ((Supplier<?>) sample).get());
    }

    private static Map<String, byte[]> sample() throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        try (DirectoryStream<Path> classes =
                Files.newDirectoryStream(Path.of("target/test-classes", PACKAGE), "Sample*")) {
            for (Path file : classes) {
                files.put(PACKAGE + file.getFileName(), Files.readAllBytes(file));
            }
        }
        return files;
    }
}
