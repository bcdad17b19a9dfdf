package dev.orrery.scenarios.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.RedisSlots;
import dev.orrery.reports.nodes.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Orrery places keys as the real programs did when {@link RealBalancersTest} recorded them. */
final class RecordedBalancersTest {
    static final Path REDIS_FILE = Recording.DIRECTORY.resolve("redis.txt");

    /** The masters in the order of the create command. Two share a host, which makes redis-cli change that order. */
    static final List<String> CREATED =
            List.of("127.77.0.3:17001", "127.77.0.3:17002", "127.77.0.1:17003", "127.77.0.2:17004", "127.77.0.4:17005");

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.nodes.Recording#all")
    void keysGoToTheRecordedServers(Recording recording, @TempDir Path directory) throws Exception {
        assertEquals(recording.owners(), recording.computed(directory, Recording.KEYS));
    }

    @Test
    void redisSlotsMoveAsRecorded() throws IOException {
        assertRedisSteps(Files.readString(REDIS_FILE));
    }

    /** Checks CLUSTER NODES after each step: create, add an empty master, rebalance, and drain the first master. */
    static void assertRedisSteps(String recorded) {
        List<Placement> steps = Pattern.compile("(?m)^==.*")
                .splitAsStream(recorded)
                .skip(1)
                .map(text ->
                        Objects.requireNonNull(NodeFile.read(text, null, "").slots()))
                .toList();
        assertEquals(
                steps.get(0).table(),
                RedisSlots.of(Members.named(CREATED.toArray(String[]::new))).table());
        assertEquals(
                steps.get(2).table(), steps.get(1).with(steps.get(1).members()).table());
        assertEquals(
                steps.get(3).table(),
                steps.get(2).with(steps.get(2).members().leave(CREATED.get(0))).table());
    }
}
