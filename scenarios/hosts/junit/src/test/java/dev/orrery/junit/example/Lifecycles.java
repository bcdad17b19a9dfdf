package dev.orrery.junit.example;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInstance;

/** Tests that fail with the list of methods that were called on their objects. TestMethodTest runs them. */
public final class Lifecycles {
    private Lifecycles() {}

    /** The methods that were called on an object of an outer class. */
    public static class Outer {
        final List<String> calls = new ArrayList<>();

        @BeforeEach
        void beforeOuter() {
            calls.add("outer");
        }

        @AfterEach
        void afterOuter() {
            throw new IllegalStateException("after outer, " + calls);
        }

        /** A nested class, whose methods are called between those of the outer one. */
        @Nested
        public class Inner {
            @BeforeEach
            void beforeInner() {
                calls.add("inner");
            }

            @AfterEach
            void afterInner() {
                calls.add("after inner");
            }

            @SimulationTest(seeds = 1)
            void fails(Trial trial) {
                throw new IllegalStateException("test, " + calls);
            }
        }
    }

    /** A class with one object for all tests. */
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    public static class PerClass {
        final List<String> calls = new ArrayList<>();

        @BeforeAll
        void beforeAll() {
            calls.add("all");
        }

        @SimulationTest(seeds = 1)
        void fails(Trial trial) {
            throw new IllegalStateException("test, " + calls);
        }
    }

    /** A class whose first method fails. */
    public static class Broken {
        @BeforeEach
        void before() {
            throw new IllegalStateException("before");
        }

        @AfterEach
        void after() {
            throw new IllegalStateException("after");
        }

        @SimulationTest(seeds = 1)
        void fails(Trial trial) {
            throw new IllegalStateException("test");
        }
    }
}
