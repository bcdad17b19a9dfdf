package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.programs.Node;
import dev.orrery.programs.Sim;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.AccessMode;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.spi.FileSystemProvider;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import kotlin.Pair;
import kotlin.jvm.JvmClassMappingKt;
import org.junit.jupiter.api.Test;

/** A node reads the jars on its class path as on the plain JDK. All runs have seed 0. */
public final class ClassPathTrials {
    private static final String RESOURCE = "kotlin/kotlin.kotlin_builtins";
    private static final String VERSIONED_CLASS =
            "kotlin.reflect.jvm.internal.impl.serialization.deserialization.builtins.BuiltInsResourceLoader";

    private static void run(Sim.Test test) {
        Sim.run(new Seed(0), test);
    }

    private static Path location(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static int lengthInJar() throws IOException, URISyntaxException {
        try (FileSystem jar = FileSystems.newFileSystem(location(Pair.class))) {
            return Files.readAllBytes(jar.getPath(RESOURCE)).length;
        }
    }

    /** Leaves the file system open, so that a second call in the same process would fail. */
    private static int lengthByUri() throws IOException, URISyntaxException {
        URI uri = Pair.class.getResource("/" + RESOURCE).toURI();
        FileSystems.newFileSystem(uri, Map.of());
        return Files.readAllBytes(Path.of(uri)).length;
    }

    private static List<String> schemes() {
        return FileSystemProvider.installedProviders().stream()
                .map(FileSystemProvider::getScheme)
                .sorted()
                .toList();
    }

    private static String kotlinMembers() {
        return JvmClassMappingKt.getKotlinClass(Pair.class).getMembers().toString();
    }

    @Test
    void jarIsNotWritable() {
        run(sim -> assertFalse(sim.call(() -> Files.isWritable(location(Pair.class)))));
    }

    @Test
    void missingFileIsNotReportedAsReadOnly() {
        run(sim -> sim.run(() -> {
            Path missing = location(ClassPathTrials.class).resolve("missing");
            FileSystemProvider provider = missing.getFileSystem().provider();
            assertThrows(NoSuchFileException.class, () -> provider.checkAccess(missing, AccessMode.WRITE));
        }));
    }

    @Test
    void jarOpensAsAFileSystem() {
        run(sim -> assertEquals(lengthInJar(), sim.call(ClassPathTrials::lengthInJar)));
    }

    @Test
    void eachNodeHasItsOwnOpenFileSystems() {
        run(sim -> {
            assertEquals(lengthInJar(), sim.start("a").call(ClassPathTrials::lengthByUri));
            assertEquals(lengthInJar(), sim.start("b").call(ClassPathTrials::lengthByUri));
        });
    }

    @Test
    void providersAreListedAfterTheTestHasListedThem() {
        List<String> outside = schemes();

        run(sim -> assertEquals(outside, sim.call(ClassPathTrials::schemes)));
    }

    @Test
    void versionedClassHasItsJarAsItsLocation() throws Exception {
        String outside = location(Class.forName(VERSIONED_CLASS)).toString();

        run(sim -> assertEquals(
                outside, sim.call(() -> location(Class.forName(VERSIONED_CLASS)).toString())));
    }

    @Test
    void resourceIsListedOnce() {
        run(sim -> assertEquals(
                1,
                sim.call(() -> Collections.list(Pair.class.getClassLoader().getResources(RESOURCE))
                        .size())));
    }

    @Test
    void kotlinReflectionWorksInEachBoot() {
        run(sim -> {
            Node node = sim.start("a");
            assertEquals(kotlinMembers(), node.call(ClassPathTrials::kotlinMembers));
            sim.kill(node).close();
            assertEquals(kotlinMembers(), node.call(ClassPathTrials::kotlinMembers));
        });
    }
}
