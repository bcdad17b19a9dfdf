package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.junit.example.Configurations;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A simulation test never passes with another parameter than the one that JUnit names. */
final class InjectedFieldsTest {
    /** Returns the type of each invocation's failure. */
    private static List<Optional<?>> failures(Class<?> test) {
        return Launched.run(test, "test").results().values().stream()
                .<Optional<?>>map(result -> result.getThrowable().map(Throwable::getClass))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Configurations.InField.class,
                Configurations.InField.Inner.class,
                Configurations.InInitializedField.class
            })
    void valueThatTheSeedsWouldLackIsRejected(Class<?> test) {
        assertEquals(List.of(Optional.empty(), Optional.of(BrokenRuleError.class)), failures(test));
    }

    @Test
    void constructorParameterReachesTheSeeds() {
        assertEquals(
                List.of(Optional.empty(), Optional.of(AssertionError.class)),
                failures(Configurations.InConstructor.class));
    }
}
