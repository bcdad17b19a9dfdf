package dev.orrery.algorithms.transaction.db;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.system.Options;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which options of {@code lock-db} go together. */
final class LockDbTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "4 | service | serializable   | 2s | 1 | ",
                "1 | here    | read-committed | 2s | 1 | ",
                "3 | here    | serializable   | 2s | 3 | ",
                "3 | here    | serializable   | 2s | 4 | 'replicas' must be at most 3, the number of servers with data",
                "5 | service | serializable   | 2s | 3 | 'replicas' must be at most 2, the number of servers with data",
                "3 | service | serializable   | 2s | 1 | 'locks: service' needs at least 4 servers, 3 for the locks and the others for the data",
                "5 | service | read-committed | 2s | 1 | 'locks: service' supports only the isolation level serializable",
                "3 | here    | serializable   | 1s | 1 | 'lease' needs 'locks: service'"
            },
            quoteCharacter = '"')
    void optionsThatDoNotGoTogetherAreRefused(
            int servers, String locks, String isolation, String lease, String replicas, String objection) {
        LockDb system = new LockDb();
        Options options = Options.of(
                system.options(), Map.of("locks", locks, "isolation", isolation, "lease", lease, "replicas", replicas));

        assertEquals(objection, system.validate(servers, options));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "here    | serializable    | ",
                "here    | repeatable-read | 'range-locks: table' needs 'isolation: serializable'",
                "service | serializable    | 'range-locks: table' needs 'locks: here'"
            },
            quoteCharacter = '"')
    void locksOfAllKeysNeedServersThatKeepPhantomsOut(String locks, String isolation, String objection) {
        LockDb system = new LockDb();
        Options options =
                Options.of(system.options(), Map.of("locks", locks, "isolation", isolation, "range-locks", "table"));

        assertEquals(objection, system.validate(4, options));
    }
}
