package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.project.ProjectFiles;
import dev.orrery.scenarios.result.Signature;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The failing seed and the passing counterpart of each scenario in {@code examples/clusters}, and the template with their helper. */
@Tag("long")
@Tag("servers")
final class ServiceExamplesTest extends ServiceRuns {
    private static final Path CLUSTERS = ProjectFiles.root().resolve("examples/clusters");

    @Test
    void etcdLockLosesUpdatesUnlessWritesAreFenced() throws Exception {
        require("etcd");

        assertPair("etcd-lock", 0, new Signature("eventual", "lost-value"), "test.environment.FENCE=yes");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            valkey,     0, eventual,     lost-value, test.environment.WAIT=1,                       valkey-server redis
            sentinel,   0, eventual,     lost-value, test.environment.WAIT=2,                       redis-server redis
            nats,       0, eventual,     lost-value, faults.0.kill.disk=keep,                       nats-server
            zookeeper,  0, linearizable, lost-value, services.zk.environment.FORCE_SYNC=yes,        zookeeper.jar kazoo
            etcd-reads, 1, linearizable, stale-read, test.environment.READS=linearizable,           etcd
            pysyncobj,  0, eventual,     lost-value, services.raft.environment.SNAPSHOT_AFTER=5000, pysyncobj
            """)
    void settingDecidesWhetherTheSeedFails(
            String name, int seed, String check, String shape, String setting, String needs) throws Exception {
        require(needs.split(" "));

        assertPair(name, seed, new Signature(check, shape), setting);
    }

    /** Searches for the seed, because the runs of these servers depend on the path of the checkout. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            consul, linearizable, stale-read, test.environment.MODE=consistent, consul
            kafka,  eventual,     lost-value, test.environment.ACKS=all,        target/dependency kafka
            """)
    void settingDecidesWhetherTheFirstFailingSeedFails(
            String name, String check, String shape, String setting, String needs) throws Exception {
        require(needs.split(" "));
        String scenario = CLUSTERS.resolve(name + ".yaml").toString();

        String output = orrery(1, "sweep", scenario, "--seeds=20", "--fail-fast", "--jobs=1", "--out", file("sweep"));
        int seed = Integer.decode(output.replaceFirst("(?s).* --seed (0x\\w+).*", "$1"));

        assertPair(name, seed, new Signature(check, shape), setting);
    }

    /** Searches for the seed, because the runs of these clients depend on the path of the checkout. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            redlock,  linearizable, services.app.environment.STOP_AT=deadline, node ../locks/node_modules
            redisson, test,         services.app.environment.RELEASE=all,      ../locks/target/dependency
            """)
    void lockClientFailsUnlessItIsFixed(String name, String check, String fix, String needs) throws Exception {
        require(needs.split(" "));
        String scenario = CLUSTERS.resolveSibling("locks/" + name + ".yaml").toString();

        String output = orrery(1, "sweep", scenario, "--seeds=10", "--fail-fast", "--jobs=1", "--out", file("sweep"));
        String seed = output.replaceFirst("(?s).* --seed (0x\\w+).*", "$1");

        assertEquals(
                Optional.of(check),
                Signature.of(SavedRun.result(directory.resolve("sweep/" + name + "/" + seed)))
                        .map(Signature::check));
        orrery(0, "run", scenario, "--seed=" + seed, "--set", fix, "--out", file("passing"));
    }

    @Test
    void templateHasTheSameHelperAndPasses() throws Exception {
        require("redis-server", "redis-cli", "python3");
        String template = Files.readString(ProjectFiles.root().resolve("scenarios/library/real/history.yaml"));
        String key = "    history.py: |\n";

        assertEquals(
                Files.readString(CLUSTERS.resolve("clients/history.py")),
                template.substring(template.indexOf(key) + key.length()).indent(-6));
        orrery(0, "run", "real/history", "--out", file("out"));
    }

    /** A passing run has also recovered, because the helper's verification needs a successful write and read. */
    private void assertPair(String name, int seed, Signature failure, String setting) throws Exception {
        String scenario = CLUSTERS.resolve(name + ".yaml").toString();
        String run = "%s/0x%X".formatted(name, seed);

        String output = orrery(1, "run", scenario, "--seed=" + seed, "--out", file("failing"));
        assertEquals(Optional.of(failure), Signature.of(SavedRun.result(directory.resolve("failing/" + run))));
        assertFalse(output.contains("even without faults"), output);

        orrery(0, "run", scenario, "--seed=" + seed, "--set", setting, "--out", file("passing"));
        assertEquals(
                List.of(),
                SavedRun.result(directory.resolve("passing/latest")).plan().neverFired());
    }

    /** Skips the test unless each name is an installed program, Python package or jar, or a path in the example. */
    private static void require(String... names) {
        List<String> directories = Stream.concat(
                        Stream.of(System.getenv("PATH").split(File.pathSeparator)),
                        Stream.of("/usr/lib/python3/dist-packages", "/usr/share/java", CLUSTERS.toString()))
                .toList();
        for (String name : names) {
            assumeTrue(
                    directories.stream().anyMatch(parent -> Files.exists(Path.of(parent, name))),
                    "this test needs " + name + ": see examples/clusters/README.md");
        }
    }
}
