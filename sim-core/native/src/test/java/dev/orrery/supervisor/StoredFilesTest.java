package dev.orrery.supervisor;

import static dev.orrery.supervisor.Machines.bash;
import static dev.orrery.supervisor.Machines.output;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node's disk keeps of its files. All runs have seed 0 unless they name another. */
@Tag("slow")
final class StoredFilesTest extends BothConfinements {
    private static final String MAP = """
            import mmap, os, time
            file = os.open("mapped", os.O_RDWR | os.O_CREAT)
            os.write(file, b"old\\n")
            os.fsync(file)
            memory = mmap.mmap(file, 0)
            memory[:3] = b"new"
            """;

    private static String python(String script) {
        Machines.command("/usr/bin/python3");
        return "/usr/bin/python3 -Suc '" + script + "'";
    }

    private static NativeProgram twoBoots(String first, String second) {
        return bash("if [ -e booted ]; then " + second + "; else : > booted; sync booted; " + first + "; fi");
    }

    private static List<String> afterCrash(long seed, CrashPolicy crash, String first, String second) {
        try (Machines machines = new Machines(seed)) {
            NodeId node = machines.add("n1", twoBoots(first, second));
            assertEquals(List.of(), machines.run(ofSeconds(10)));
            machines.simulation.kill(node, crash);
            machines.simulation.restart(node);
            return machines.run(ofSeconds(1));
        }
    }

    private static Set<String> afterPowerCutsWithSeeds0To9(String first, String second) {
        Set<String> lines = new TreeSet<>();
        for (int seed = 0; seed <= 9; seed++) {
            lines.addAll(afterCrash(seed, CrashPolicy.LOSE_UNSYNCED, first, second));
        }
        return lines;
    }

    @Test
    void powerCutKeepsAllOrNothingOfADirectoryRename() {
        assertEquals(
                Set.of("old/1 old/2 old/3", "new/1 new/2 new/3"),
                afterPowerCutsWithSeeds0To9("mkdir old; touch old/{1..3}; sync old/*; mv old new", "echo */*"));
    }

    @Test
    void restartKeepsModesAndTimes() {
        assertEquals(
                List.of("key 400 1767225601 1767225602 1767225603"),
                afterCrash(
                        0,
                        CrashPolicy.KEEP,
                        "sleep 1; : > key; sleep 1; echo > key; sleep 1; chmod 400 key",
                        "stat -c '%n %a %X %Y %Z' key"));
    }

    @Test
    void preparedFilesKeepModesAndTimes() {
        NativeProgram program = bash("stat -c '%n %a %Y' d d/f given")
                .preparedBy("/bin/sh", "-c", "mkdir d; touch -d @1000 d/f; chmod 550 d")
                .preparedBy("/bin/sh", "-c", "chmod 440 d/f")
                .file("given", "");

        assertEquals(List.of("d 550 1767139200", "d/f 440 1000", "given 700 1767225600"), output(program));
    }

    @Test
    void fullDiskHasNoFreeSpace() {
        try (Machines machines = new Machines(0)) {
            NodeId node = machines.add("n1", bash("printf %8192s > f; stat -fc %a .; sleep 2; stat -fc %a ."));
            assertEquals(List.of(Integer.toString((1 << 28) - 2)), machines.run(ofSeconds(1)));
            machines.simulation.diskFaults(node).full(true);
            assertEquals(List.of("0"), machines.run(ofSeconds(2)));
        }
    }

    @Test
    void writeOfAKilledProcessIsVisibleIfTheDiskHasIt() {
        try (Machines machines = new Machines(0)) {
            NodeId node = machines.add(
                    "n1", bash("exec 2> /dev/null; (sleep 2; echo text) > f & sleep 3; kill -9 $!; sleep 2; cat f"));
            machines.run(ofSeconds(1));
            machines.simulation.diskFaults(node).stall();
            machines.run(ofSeconds(3));
            machines.simulation.diskFaults(node).resume();
            assertEquals(List.of("text"), machines.run(ofSeconds(2)));
        }
    }

    @Test
    void killKeepsAWriteThroughMmap() {
        assertEquals(List.of("new"), afterCrash(0, CrashPolicy.KEEP, python(MAP + "time.sleep(99)"), "cat mapped"));
    }

    private static Set<String> mappedFilesAfterPowerCut(String script) {
        String loop = "import os\nfor name in range(20):\n os.mkdir(f\"/data/{name}\"); os.chdir(f\"/data/{name}\")\n";
        return new TreeSet<>(afterCrash(0, CrashPolicy.LOSE_UNSYNCED, python(loop + script.indent(1)), "cat */mapped"));
    }

    @Test
    void powerCutCanLoseAWriteThroughMmap() {
        assertEquals(Set.of("old", "new"), mappedFilesAfterPowerCut(MAP));
    }

    @Test
    void powerCutKeepsAWriteThroughMmapAfterMsync() {
        assertEquals(Set.of("new"), mappedFilesAfterPowerCut(MAP + "memory.flush()"));
    }

    @Test
    void exitKeepsAWriteThroughMmap() {
        assertEquals(List.of("new"), output(bash("cat mapped").preparedBy("/bin/sh", "-c", "exec " + python(MAP))));
    }

    @Test
    void mappingOfALargeFileIsLogged() {
        assertEquals(
                List.of(
                        "orrery: writing to a file of more than 16 MB in /data through mmap is not simulated, so the call fails"),
                output(bash("truncate -s 17M mapped; " + python(MAP) + " 2> /dev/null")));
    }

    @Test
    void nameThatIsNotUtf8IsLogged() {
        assertEquals(
                List.of("orrery: a file name in /data that is not UTF-8 is not simulated, so the call fails", "1"),
                output(bash("touch $'\\xff' $'\\xc3\\xa4' 2> /dev/null; ls | wc -l")));
    }

    /** Returns the number of acknowledged transactions of two processes that SQLite in WAL mode has lost in a crash. */
    private static long lostBySqlite(CrashPolicy crash, String synchronous) {
        String open = "import os, sqlite3, time\ndb = sqlite3.connect(\"db\", isolation_level=None)\n";
        String create = python(open + "db.executescript(\"pragma journal_mode=wal; create table t(x)\")");
        String write = python(open + "db.execute(\"pragma synchronous=" + synchronous + "\")\n" + """
                db.execute("pragma wal_autocheckpoint=50")
                for _ in range(1000):
                    os.write(1, b"%d\\n" % db.execute("insert into t values (randomblob(900))").lastrowid)
                    time.sleep(0.005)
                """);
        String read = python(open + """
                print(*db.execute("pragma journal_mode").fetchone(), *db.execute("pragma integrity_check").fetchone())
                for row in db.execute("select rowid from t"): print(*row)
                """);
        try (Machines machines = new Machines(0)) {
            NodeId node = machines.add("n1", twoBoots(create + "; " + write + " & " + write, read));
            List<String> acknowledged = machines.run(ofMillis(300));
            machines.simulation.kill(node, crash);
            machines.simulation.restart(node);
            List<String> recovered = machines.run(ofSeconds(1));

            assertTrue(acknowledged.contains("50"), acknowledged::toString);
            assertEquals("wal ok", recovered.get(0));
            return acknowledged.stream().filter(row -> !recovered.contains(row)).count();
        }
    }

    @ParameterizedTest
    @CsvSource({"KEEP, normal, false", "LOSE_UNSYNCED, full, false", "LOSE_UNSYNCED, normal, true"})
    void sqliteInWalModeLosesOnlyUnsyncedTransactions(CrashPolicy crash, String synchronous, boolean loses) {
        assertEquals(loses, lostBySqlite(crash, synchronous) > 0);
    }
}
