package dev.orrery.junit.example;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.junit.example.Store.StoreClient;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Classes that get a parameter in different ways, and whose test must not pass if it is true. InjectedFieldsTest runs them. */
public final class Configurations {
    private Configurations() {}

    private static void run(Trial trial, boolean isBroken) {
        trial.servers(1, Store::new)
                .clients(1, StoreClient::ofPrimary)
                .withoutFaults()
                .run(Duration.ofSeconds(1));
        assertFalse(isBroken);
    }

    /** A class with an injected field. */
    @ParameterizedClass
    @ValueSource(booleans = {false, true})
    public static class InField {
        @Parameter
        boolean isBroken;

        @SimulationTest(seeds = 2)
        void test(Trial trial) {
            run(trial, isBroken);
        }

        /** A class that uses the field of its outer class. */
        @Nested
        public class Inner {
            @SimulationTest(seeds = 2)
            void test(Trial trial) {
                run(trial, isBroken);
            }
        }
    }

    /** A class whose injected field has an initializer, and is used before each test. */
    @ParameterizedClass
    @ValueSource(strings = {"false", "true"})
    public static class InInitializedField {
        @Parameter
        String text = "false";

        private boolean isBroken;

        @BeforeEach
        void parse() {
            isBroken = Boolean.parseBoolean(text);
        }

        @SimulationTest(seeds = 2)
        void test(Trial trial) {
            run(trial, isBroken);
        }
    }

    /** A class with a constructor parameter, and with fields that differ between instances although nothing injects them. */
    @ParameterizedClass
    @ValueSource(booleans = {false, true})
    public static class InConstructor {
        @RegisterExtension
        Extension extension = new Extension() {};

        Object own = new Object();
        boolean isPrepared;
        private final boolean isBroken;

        InConstructor(boolean isBroken) {
            this.isBroken = isBroken;
        }

        @BeforeEach
        void prepare() {
            isPrepared = true;
        }

        @SimulationTest(seeds = 2)
        void test(Trial trial) {
            run(trial, isBroken);
        }
    }
}
