package dev.orrery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The search for cycles of files, on which {@link ArchitectureTest} relies. */
final class FileCyclesTest {
    private static final FileCycles TRIANGLE = new FileCycles(
            Map.of("caller", Set.of("a"), "a", Set.of("b"), "b", Set.of("c"), "c", Set.of("a", "callee")));

    @Test
    void aCycleExcludesItsCallersAndCallees() {
        assertEquals(List.of(Set.of("a", "b", "c")), TRIANGLE.largerThan(2));
    }

    @Test
    void aCycleOfTheLimitIsAllowed() {
        assertEquals(List.of(), TRIANGLE.largerThan(3));
    }

    @Test
    void nestedClassesCountForTheirFile() {
        FileCycles cycles = FileCycles.of(new ClassFileImporter().importClasses(Nested.class, FileCycles.class));

        assertEquals(
                Set.of("dev.orrery.acceptance/FileCycles.java"),
                cycles.uses().get("dev.orrery.acceptance/FileCyclesTest.java"));
    }

    private record Nested(FileCycles used) {}
}
