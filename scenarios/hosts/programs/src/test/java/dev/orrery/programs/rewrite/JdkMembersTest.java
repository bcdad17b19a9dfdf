package dev.orrery.programs.rewrite;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class JdkMembersTest {
    private static void assertReported(String expected, String... members) {
        String message =
                String.valueOf(assertThrows(IllegalStateException.class, () -> JdkMembers.require(List.of(members)))
                        .getMessage());
        assertTrue(message.endsWith("missing or have changed: " + expected + ". Use JDK 25"), message);
    }

    @Test
    void presentMethodIsAccepted() {
        JdkMembers.require(List.of("java/lang/Math.random"));
    }

    @Test
    void missingMethodsAreReported() {
        assertReported(
                "java.lang.Math.gone, java.lang.Math.lost",
                "java/lang/Math.gone",
                "java/lang/Math.random",
                "java/lang/Math.lost");
    }

    @Test
    void missingClassIsReported() {
        assertReported("java.lang.Gone.run", "java/lang/Gone.run");
    }

    @Test
    void nativeMethodIsReportedBecauseItHasNoCodeToChange() {
        assertReported("java.lang.System.nanoTime", "java/lang/System.nanoTime");
    }

    @Test
    void absentModuleNeedsNoChange() {
        JdkMembers.require(List.of("jdk/absent/Tool.run"));
    }
}
