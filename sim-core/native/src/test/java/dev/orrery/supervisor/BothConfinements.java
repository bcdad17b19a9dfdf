package dev.orrery.supervisor;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.sim.system.Linux;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The base of tests that run with and without namespaces. */
@ParameterizedClass
@ValueSource(booleans = {true, false})
abstract class BothConfinements {
    @Parameter
    boolean allowsNamespaces;

    @BeforeEach
    void chooseConfinement() {
        System.setProperty("orrery.namespaces", Boolean.toString(allowsNamespaces));
    }

    @AfterEach
    void resetConfinement() {
        System.clearProperty("orrery.namespaces");
    }

    @BeforeEach
    void requireLinux() {
        assumeTrue(Linux.isHost(), "native programs need Linux");
    }
}
