package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The browser build replaces the code for services and native programs with exceptions, so an ordinary run must not call it. */
class BrowserSubsetTest {
    private static final String PACKAGE = "dev.orrery.scenarios.run.";

    @Test
    void anOrdinaryRunLoadsNoCodeForProgramsWithSeed1() throws ReflectiveOperationException {
        RecordingLoader loader = new RecordingLoader();
        Supplier<?> run = (Supplier<?>)
                loader.loadClass(OrdinaryRun.class.getName()).getConstructor().newInstance();

        assertEquals("pass", run.get());
        loader.names.retainAll(List.of(
                "WorkloadRun",
                "ServiceRun",
                "ServiceJudge",
                "ServiceVerdicts",
                "ServiceWarnings",
                "ProgramFailures",
                "ControlRun",
                "CrashRule"));
        assertEquals(List.of("WorkloadRun"), loader.names);
    }

    /** A run that returns its verdict. */
    public static final class OrdinaryRun implements Supplier<String> {
        @Override
        public String get() {
            String text = "{name: plain, duration: 1s, system: {name: raft-kv, nodes: 3}, workload: {name: register}}";
            Subject subject = Subject.of(
                    Objects.requireNonNull(ScenarioReader.read("plain", text).scenario()), text);
            return Runs.run(subject, new Seed(1), RunOptions.DEFAULT)
                    .result()
                    .outcome()
                    .verdict()
                    .word();
        }
    }

    /** A loader that defines the classes of this package and its stages again, and records their simple names. */
    private static final class RecordingLoader extends ClassLoader {
        final List<String> names = new ArrayList<>();

        RecordingLoader() {
            super(BrowserSubsetTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(PACKAGE)) {
                return super.loadClass(name, resolve);
            }
            names.add(name.substring(name.lastIndexOf('.') + 1));
            try (InputStream in = Objects.requireNonNull(getResourceAsStream(name.replace('.', '/') + ".class"))) {
                byte[] code = in.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (IOException unreadable) {
                throw new ClassNotFoundException(name, unreadable);
            }
        }
    }
}
