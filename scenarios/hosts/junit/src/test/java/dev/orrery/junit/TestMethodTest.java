package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.junit.example.Lifecycles;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The methods of a simulation test are called by the rules of JUnit. */
final class TestMethodTest {
    /** Returns the messages of the failure of a test, then those that it suppressed. */
    private static List<String> failures(Class<?> test) {
        Throwable thrown = Launched.run(test, "fails").thrown().orElseThrow();
        return Stream.concat(Stream.of(thrown), Arrays.stream(thrown.getSuppressed()))
                .map(Throwable::getMessage)
                .toList();
    }

    /** JUnit also calls the methods on an object of its own, whose failure comes last. */
    @Test
    void methodsOfOuterClassesBeginFirstAndEndLast() {
        String after = "after outer, [outer, inner, after inner]";
        assertEquals(List.of("test, [outer, inner]", after, after), failures(Lifecycles.Outer.Inner.class));
    }

    @Test
    void anObjectForAllTestsIsTheOneThatJUnitPrepared() {
        assertEquals(List.of("test, [all]"), failures(Lifecycles.PerClass.class));
    }

    @Test
    void theFirstFailureIsReportedAndTheOthersAreSuppressed() {
        assertEquals(List.of("before", "after"), failures(Lifecycles.Broken.class));
    }
}
