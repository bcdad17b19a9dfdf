package dev.orrery.scenarios.coverage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.node.Host;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClassFileTest {
    private static final ClassFile SAMPLE = ClassFile.of(Sample.class.getName(), Sample.class.getClassLoader());

    interface Sample {
        default LongSupplier run(Host host, String given) {
            host.sometimes("plain");
            host.sometimes(given.concat("computed"));
            String unused = "stored";
            host.sometimes(given);
            return unused::length;
        }
    }

    @Test
    void onlyConstantArgumentsAreSituations() {
        assertEquals(Set.of("plain"), SAMPLE.situations());
    }

    @Test
    void methodReferenceIsACall() {
        assertTrue(SAMPLE.calls().contains("java.lang.String.length()"), SAMPLE::toString);
    }

    @Test
    void classOfAFutureJavaIsRead(@TempDir Path directory) throws IOException {
        try (InputStream stream = Sample.class.getResourceAsStream("ClassFileTest$Sample.class");
                URLClassLoader loader =
                        new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            byte[] bytes = Objects.requireNonNull(stream).readAllBytes();
            bytes[7] = 120;
            Files.write(directory.resolve("Future.class"), bytes);

            assertEquals(SAMPLE, ClassFile.of("Future", loader));
        }
    }
}
