package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.plugins.NaiveStore;
import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.PlacementProvider;
import dev.orrery.algorithms.proxy.BalancingPolicy;
import dev.orrery.algorithms.proxy.Choice;
import dev.orrery.algorithms.proxy.PolicyProvider;
import dev.orrery.scenarios.project.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** The commands with a user's classes on the class path. Each needs its own process, because providers are loaded once. */
@Tag("slow")
final class PluginsTest {
    private static final String STORE =
            "{name: store, system: {name: naive, nodes: 1}, duration: 999ms, seed: 1, workload: {name: register, rate: 100/s, mix: {read: 1, write: 1}, keys: %d}}";

    @TempDir
    private Path directory = Path.of("");

    /** A copy of the built-in ring. */
    public static final class Copy implements PlacementProvider {
        @Override
        public String name() {
            return System.getProperty("copy.name", "copy");
        }

        @Override
        public Placement place(Members members) {
            return Algorithm.RING.place(Boolean.getBoolean("copy.overflows") ? members.join(new Member("z")) : members);
        }
    }

    /** Round robin, written against the public interface. */
    public static final class Turns implements PolicyProvider {
        @Override
        public String name() {
            return "turns";
        }

        @Override
        public BalancingPolicy create() {
            return new BalancingPolicy() {
                private int turn;
                private long completedAt = -1;

                @Override
                public Candidate choose(Choice choice) {
                    if (turn > 50 && !(0 < completedAt && completedAt <= choice.nowNanos())) {
                        throw new IllegalStateException("the last attempt ended at " + completedAt);
                    }
                    return choice.candidates().get(turn++ % choice.candidates().size());
                }

                @Override
                public void completed(Candidate server, long latencyNanos, boolean succeeded, long nowNanos) {
                    completedAt = nowNanos;
                }
            };
        }
    }

    @BeforeEach
    void register() throws IOException {
        Path services = Files.createDirectories(directory.resolve("classes/META-INF/services"));
        for (Class<?> type : List.of(Copy.class, Turns.class, NaiveStore.class)) {
            Files.writeString(services.resolve(type.getInterfaces()[0].getName()), type.getName());
        }
    }

    @ParameterizedTest
    @CsvSource({"'policy: turns', 'policy: round-robin'", "'policy: hash, placement: copy', 'policy: hash'"})
    void copyOfABuiltInChoiceGivesTheSameRunWithSeed1(String own, String builtIn) throws Exception {
        String pool =
                "{name: pool, system: {name: load-balancer, options: {%s}}, duration: 2s, seed: 1, workload: requests}";
        assertEquals(digest(pool.formatted(builtIn)), digest(pool.formatted(own)));
        assertTrue(
                Files.exists(directory.resolve("runs/pool/0x1/classes.txt")), "the run depends on the user's classes");
    }

    @Test
    void copyOfTheRingPlacesKeysAlike() throws Exception {
        String keys = " --nodes a,b=2,c --replicas 2 k1 k2 k3 k4 k5 k6";
        Program.Outcome own = orrery("-ea", "place -a copy" + keys);
        assertEquals(List.of(0, orrery("-ea", "place -a ring" + keys).out()), List.of(own.exitCode(), own.out()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Dcopy.name=ring", "-Dcopy.overflows=true"})
    void mistakeInAPlacementIsAUsageError(String mistake) throws Exception {
        Program.Outcome outcome = orrery(mistake, "place -a copy --nodes a,b k");
        assertEquals(2, outcome.exitCode(), outcome::err);
    }

    @ParameterizedTest
    @CsvSource({"run, 1, 0, 1", "explain, 0, 1, 0", "shrink, 0, 0, 0"})
    void printedLineAppearsAtMostOnceWithSeed1(String command, int exitCode, int inResult, int inErrors)
            throws Exception {
        Files.writeString(directory.resolve("a.yaml"), STORE.formatted(1000));
        Program.Outcome outcome = orrery("-Dnaive.prints=true", command + " a.yaml");
        assertEquals(exitCode, outcome.exitCode(), outcome::err);
        // A suspect step is listed again among the key steps.
        String result = outcome.out().replaceFirst("(?s)Suspect steps.*?Necessary faults", "");
        assertEquals(
                List.of(inResult, inErrors),
                Stream.of(result, outcome.err())
                        .map(text -> text.split("request 1\\.", -1).length - 1)
                        .toList());
    }

    @Test
    void comparisonHasTheOwnMetrics() throws Exception {
        Files.writeString(directory.resolve("a.yaml"), STORE.formatted(1));
        String table = orrery("-ea", "compare a.yaml --seeds 2 -v --set workload.rate=50/s")
                .out();
        assertTrue(table.lines().anyMatch(line -> line.matches(" *requests.total .* 100.0 +50.0 .*")), table);
    }

    private String digest(String scenario) throws Exception {
        Files.writeString(directory.resolve("a.yaml"), scenario);
        return JsonMapper.shared()
                .readTree(orrery("-ea", "run a.yaml --json").out())
                .get("digest")
                .asString();
    }

    private Program.Outcome orrery(String javaOption, String command) throws Exception {
        return new Program(OrreryProcess.words(List.of(javaOption), command.split(" ", -1)), directory, Map.of()).run();
    }
}
