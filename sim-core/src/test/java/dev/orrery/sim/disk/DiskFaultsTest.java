package dev.orrery.sim.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DiskFaultsTest {
    private static final Disk.Done WELL = StandaloneDisk::requireNone;
    private static final DiskConfig VARIED = new DiskConfig(
            Distribution.uniform(1_000, 9_000),
            Distribution.uniform(1_000, 9_000),
            Distribution.uniform(1_000, 9_000),
            Long.MAX_VALUE);

    private final StandaloneDisk standalone = new StandaloneDisk(5);
    private final List<String> told = new ArrayList<>();

    /** The duration and the result of an operation. */
    private record Outcome(String operation, long nanos, String result) {
        boolean is(String kind) {
            return operation.startsWith(kind);
        }
    }

    /** Runs the same 90 operations each time, one after the other, with a fault during the middle third. */
    private static List<Outcome> outcomes(Consumer<DiskFaults> fault) {
        StandaloneDisk standalone = new StandaloneDisk(VARIED, 77);
        standalone.put("f", bytes("0123456789"));
        List<Outcome> outcomes = new ArrayList<>();
        TestRandom random = new TestRandom(1);
        for (int i = 0; i < 90; i++) {
            if (i == 30) {
                fault.accept(standalone.faults());
            }
            if (i == 60) {
                standalone.faults().heal();
            }
            outcomes.add(outcome(standalone, random.below(6)));
        }
        return outcomes;
    }

    private static Outcome outcome(StandaloneDisk standalone, int choice) {
        Disk disk = standalone.open();
        long begin = standalone.now();
        List<Outcome> ended = new ArrayList<>();
        switch (choice) {
            case 0 -> disk.append("f", bytes("x"), end(standalone, "append", begin, ended));
            case 1 -> disk.write("f", 3, bytes("y"), end(standalone, "overwrite", begin, ended));
            case 2 -> disk.truncate("f", 8, end(standalone, "truncate", begin, ended));
            case 3 -> disk.delete("g", end(standalone, "delete", begin, ended));
            case 4 -> disk.sync("f", end(standalone, "sync", begin, ended));
            default ->
                disk.read(
                        "f",
                        0,
                        3,
                        (bytes, error) -> ended.add(
                                new Outcome("read", standalone.now() - begin, error + new String(bytes, UTF_8))));
        }
        standalone.run();
        return ended.get(0);
    }

    private static Disk.Done end(StandaloneDisk standalone, String operation, long begin, List<Outcome> ended) {
        return error -> ended.add(new Outcome(operation, standalone.now() - begin, "" + error));
    }

    /** Asserts that a fault changes only the given operations, and only while it is active. */
    private static void assertChanges(Consumer<DiskFaults> fault, Change change) {
        List<Outcome> without = outcomes(faults -> {});
        List<Outcome> with = outcomes(fault);
        int changed = 0;
        for (int i = 0; i < without.size(); i++) {
            Outcome expected = i >= 30 && i < 60 ? change.of(without.get(i)) : without.get(i);
            assertEquals(expected, with.get(i), "operation " + i);
            changed += expected.equals(without.get(i)) ? 0 : 1;
        }
        assertTrue(changed > 0, "the fault had nothing to change");
    }

    @FunctionalInterface
    private interface Change {
        Outcome of(Outcome without);
    }

    @Test
    void slowDiskSlowsEveryOperation() {
        assertChanges(
                faults -> faults.slow(250), each -> new Outcome(each.operation, each.nanos * 250 / 100, each.result));
        assertThrows(IllegalArgumentException.class, () -> standalone.faults().slow(0));
    }

    /** Otherwise the operations of a slow disk would keep it busy long after it is healed. */
    @Test
    void pendingOperationsRestartWhenTheDiskBecomesFaster() {
        standalone.faults().slow(1_000_000);
        standalone.open().append("f", bytes("x"), error -> told.add("write " + standalone.now()));
        standalone.open().sync("f", error -> told.add("sync " + standalone.now()));
        standalone.runFor(10_000);
        standalone.faults().slow(100);
        standalone.run();
        assertEquals(List.of("write 30000", "sync 1030000"), told);
    }

    @Test
    void latencyDoesNotOverflow() {
        standalone.faults().slow(Long.MAX_VALUE);
        standalone.open().append("f", bytes("x"), WELL);
        standalone.open().append("f", bytes("y"), WELL);
        standalone.run();
        assertTrue(standalone.now() > 0, "now " + standalone.now());
    }

    @Test
    void fullDiskRejectsOnlyWritesThatExtendAFile() {
        assertChanges(
                faults -> faults.full(true),
                each -> each.is("append") ? new Outcome(each.operation, each.nanos, "FULL") : each);
    }

    @Test
    void readErrorsAffectOnlyReads() {
        assertChanges(
                faults -> faults.readErrors(Probability.ALWAYS),
                each -> each.is("read") ? new Outcome(each.operation, each.nanos, "READ_FAILED") : each);
    }

    @Test
    void syncErrorsAffectOnlySyncs() {
        assertChanges(
                faults -> faults.syncErrors(Probability.ALWAYS),
                each -> each.is("sync") ? new Outcome(each.operation, each.nanos, "SYNC_FAILED") : each);
    }

    @Test
    void randomFaultsDoNotDependOnOtherOperations() {
        assertEquals(failedReads(false), failedReads(true));
        assertTrue(failedReads(false).contains(true) && failedReads(false).contains(false));
    }

    private static List<Boolean> failedReads(boolean busy) {
        StandaloneDisk standalone = new StandaloneDisk(9);
        standalone.put("f", bytes("x"));
        standalone.faults().readErrors(Probability.percent(50));
        List<Boolean> failed = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            standalone.open().read("f", 0, 1, (bytes, error) -> failed.add(error != null));
            if (busy) {
                standalone.open().append("g", bytes("x"), WELL);
                standalone.open().sync("g", WELL);
            }
        }
        standalone.run();
        return failed;
    }

    @Test
    void stalledDiskCompletesOperationsInOrderAfterResuming() {
        standalone.open().append("f", bytes("x"), error -> told.add("write under way " + standalone.now()));
        standalone.open().sync("f", error -> told.add("sync under way " + standalone.now()));
        standalone.runFor(10_000);
        standalone.faults().stall();
        standalone.open().read("f", 0, 1, (bytes, error) -> told.add("read " + bytes.length + " " + standalone.now()));
        standalone.runFor(990_000);
        assertEquals(List.of(), told);
        assertEquals(1, standalone.open().length("f"), "operations take effect all the same");
        standalone.faults().resume();
        standalone.run();
        assertEquals(List.of("write under way 1020000", "sync under way 2020000", "read 1 2120000"), told);
    }

    @Test
    void resumingAWorkingDiskDoesNothing() {
        standalone.open().append("f", bytes("x"), error -> told.add("write " + standalone.now()));
        standalone.runFor(10_000);
        standalone.faults().resume();
        standalone.run();
        assertEquals(List.of("write 20000"), told);
    }

    @Test
    void stallDelaysUnacknowledgedWritesThatHadNotEnded() {
        standalone.open().writeUnacknowledged("f", 0, new byte[1], WELL);
        standalone.runFor(1_000_000);
        standalone.open().writeUnacknowledged("f", 1, new byte[1], WELL);
        standalone.faults().stall();
        standalone.open().sync("f", error -> told.add("sync " + standalone.now()));
        standalone.runFor(1_000_000);
        standalone.faults().resume();
        standalone.run();
        assertEquals(List.of("sync 3020000"), told, "only the second write starts again");
    }

    @Test
    void stallContinuesAfterAKillAndOldOperationsNeverComplete() {
        standalone.open().append("f", bytes("x"), error -> told.add("dead"));
        standalone.faults().stall();
        standalone.kill(CrashPolicy.KEEP);
        standalone.open().append("f", bytes("y"), error -> told.add("alive"));
        standalone.run();
        assertEquals(List.of(), told);
        standalone.faults().resume();
        standalone.run();
        assertEquals(List.of("alive"), told);
    }

    @Test
    void failedSyncLosesOnlyItsOwnWrites() {
        standalone.put("f", bytes("abcdef"));
        standalone.open().write("f", 0, bytes("XY"), WELL);
        standalone.open().append("f", bytes("gh"), WELL);
        standalone.open().append("other", bytes("other"), WELL);
        standalone.faults().syncErrors(Probability.ALWAYS);
        standalone.open().sync("f", error -> told.add("" + error));
        standalone.run();
        standalone.faults().heal();
        assertArrayEquals(bytes("XYcdefgh"), standalone.get("f"), "the cache still has them");

        standalone.open().write("f", 4, bytes("E"), WELL);
        standalone.open().sync("f", error -> told.add("" + error));
        standalone.open().sync("other", error -> told.add("" + error));
        standalone.run();
        assertEquals(List.of("SYNC_FAILED", "null", "null"), told);
        assertArrayEquals(bytes("abcdEf\0\0"), standalone.get("f"), "the old bytes, and zeros where there were none");
        assertEquals(0, standalone.unsynced());
        standalone.kill(CrashPolicy.LOSE_UNSYNCED);
        assertArrayEquals(bytes("abcdEf\0\0"), standalone.get("f"));
        assertArrayEquals(bytes("other"), standalone.get("other"));
    }

    @Test
    void ignoredSyncLeavesItsWritesToTheNextOne() {
        standalone.faults().ignoreSyncs(Probability.ALWAYS);
        standalone.open().append("f", bytes("abc"), WELL);
        standalone.open().sync("f", WELL);
        standalone.run();
        assertEquals(List.of(), standalone.faults().syncedFiles());
        standalone.faults().heal();
        standalone.open().sync("f", WELL);
        standalone.run();
        assertEquals(List.of("f"), standalone.faults().syncedFiles());
    }

    @Test
    void killAfterAFailedSyncAlwaysLosesItsWrites() {
        for (int key = 0; key < 50; key++) {
            StandaloneDisk standalone = new StandaloneDisk(key);
            standalone.put("f", bytes("abc"));
            standalone.faults().syncErrors(Probability.ALWAYS);
            standalone.open().append("f", bytes("def"), WELL);
            standalone.open().sync("f", error -> {});
            standalone.run();
            assertEquals(new CrashReport(0, 1, 0), standalone.kill(CrashPolicy.LOSE_UNSYNCED), "key " + key);
            assertArrayEquals(bytes("abc"), standalone.get("f"), "key " + key);
        }
    }

    @Test
    void failedSyncLeavesTruncationsAndNamesToTheNextOne() {
        standalone.put("f", bytes("abcdef"));
        standalone.faults().syncErrors(Probability.ALWAYS);
        standalone.open().truncate("f", 2, WELL);
        standalone.open().rename("f", "g", WELL);
        standalone.open().sync("g", error -> told.add("" + error));
        standalone.run();
        standalone.faults().heal();
        assertEquals(2, standalone.unsynced());
        standalone.open().sync("g", error -> told.add("" + error));
        standalone.run();
        standalone.kill(CrashPolicy.LOSE_UNSYNCED);
        assertEquals(List.of("SYNC_FAILED", "null"), told);
        assertArrayEquals(bytes("ab"), standalone.get("g"));
        assertNull(standalone.get("f"));
    }

    @Test
    void bitRotFlipsTheGivenNumberOfSyncedBits() {
        byte[] content = new TestRandom(4).bytes(50);
        for (int bits = 1; bits <= 400; bits += 57) {
            StandaloneDisk standalone = new StandaloneDisk(bits);
            standalone.put("f", content);
            standalone.put("g", content);
            String done = standalone.faults().bitRot(bits, "f");
            byte[] rotten = Objects.requireNonNull(standalone.get("f"));
            StringBuilder flips = new StringBuilder();
            for (int i = 0; i < 8 * content.length; i++) {
                if (((rotten[i / 8] ^ content[i / 8]) >> (i % 8) & 1) == 1) {
                    flips.append(flips.isEmpty() ? "flipped " : ", ")
                            .append("bit " + i % 8 + " of byte " + i / 8 + " of f");
                }
            }
            assertEquals(flips.toString(), done);
            assertEquals(bits, done.split("bit ", -1).length - 1, done);
            assertArrayEquals(content, standalone.get("g"), "the file that was not asked for");
            standalone.kill(CrashPolicy.LOSE_UNSYNCED);
            assertArrayEquals(rotten, standalone.get("f"), "rot lasts");
        }
    }

    @Test
    void bitRotHitsAllFilesButOnlySyncedData() {
        standalone.put("f", new byte[10]);
        standalone.put("g", new byte[10]);
        standalone.open().append("h", new byte[10], WELL);
        standalone.run();
        String done = standalone.faults().bitRot(1_000, null);
        assertEquals(160, done.split("bit ", -1).length - 1, "all bits that there are");
        assertArrayEquals(new byte[10], standalone.get("h"));
        assertEquals("no synced bytes to corrupt in h", standalone.faults().bitRot(1, "h"));
        assertEquals(
                "no synced bytes to corrupt", new StandaloneDisk(1).faults().bitRot(1, null));
        assertThrows(IllegalArgumentException.class, () -> standalone.faults().bitRot(0, null));
    }

    @Test
    void laterWriteHidesAndRepairsBitRot() {
        standalone.put("f", bytes("a"));
        standalone.open().write("f", 0, bytes("b"), WELL);
        standalone.faults().bitRot(8, "f");
        assertArrayEquals(bytes("b"), standalone.get("f"));
        standalone.open().sync("f", WELL);
        standalone.run();
        standalone.kill(CrashPolicy.LOSE_UNSYNCED);
        assertArrayEquals(bytes("b"), standalone.get("f"));
    }

    @Test
    void tearTearsOnlyTheLastWriteAndOnlyOnce() {
        for (int key = 0; key < 100; key++) {
            List<StandaloneDisk.Happening> plain = fates(key, false);
            List<StandaloneDisk.Happening> torn = fates(key, true);
            assertEquals("torn", torn.get(2).what(), "key " + key);
            assertEquals(plain.subList(0, 2), torn.subList(0, 2), "key " + key);
            assertEquals(plain.subList(3, 6), torn.subList(3, 6), "key " + key + ", the second kill");
        }
    }

    /** Returns the fates of three unsynced writes at a first kill, and of three more at a second one. */
    private static List<StandaloneDisk.Happening> fates(int key, boolean tear) {
        StandaloneDisk standalone = new StandaloneDisk(key);
        standalone.put("f", new byte[100]);
        List<StandaloneDisk.Happening> fates = new ArrayList<>();
        if (tear) {
            standalone.faults().tear();
        }
        for (int kill = 0; kill < 2; kill++) {
            for (int i = 0; i < 3; i++) {
                standalone.open().write("f", 20L * i, bytes("0123456789"), WELL);
            }
            int before = standalone.happenings().size();
            standalone.kill(CrashPolicy.LOSE_UNSYNCED);
            fates.addAll(standalone
                    .happenings()
                    .subList(before, standalone.happenings().size()));
        }
        return fates;
    }

    @Test
    void tearWaitsForACrashThatLosesTheCache() {
        standalone.put("f", bytes(""));
        standalone.open().append("f", bytes("0123456789"), WELL);
        standalone.faults().tear();
        standalone.kill(CrashPolicy.KEEP);
        assertArrayEquals(bytes("0123456789"), standalone.get("f"));
        assertEquals(new CrashReport(0, 0, 1), standalone.kill(CrashPolicy.LOSE_UNSYNCED));
    }

    @Test
    void misdirectedWriteNeverExtendsAnotherFile() {
        int inOther = 0;
        for (int key = 0; key < 200; key++) {
            StandaloneDisk standalone = new StandaloneDisk(key);
            standalone.put("f", new byte[100]);
            standalone.put("g", new byte[100]);
            standalone.faults().misdirect(Probability.ALWAYS);
            standalone.open().write("f", 95, bytes("0123456789"), WELL);
            assertArrayEquals(bytes("0123456789"), last(standalone.get("f"), 10), "unsynced, it is read as meant");
            standalone.open().sync("f", WELL);
            standalone.run();

            StandaloneDisk.Happening landed = standalone.happenings().stream()
                    .filter(each -> each.what().equals("misdirected"))
                    .findFirst()
                    .orElseThrow();
            byte[] f = new byte[105];
            byte[] g = new byte[100];
            System.arraycopy(bytes("0123456789"), 0, landed.file().equals("f") ? f : g, (int) landed.offset(), (int)
                    landed.length());
            assertArrayEquals(f, standalone.get("f"), "key " + key);
            assertArrayEquals(g, standalone.get("g"), "key " + key);
            assertNotEquals(95, landed.file().equals("f") ? landed.offset() : -1, "key " + key);
            inOther += landed.file().equals("g") ? 1 : 0;
        }
        assertTrue(inOther > 50 && inOther < 150, "landed in the other file: " + inOther + " of 200");
    }

    @Test
    void misdirectedWriteWithoutTargetIsLost() {
        standalone.faults().misdirect(Probability.ALWAYS);
        standalone.put("f", bytes("x"));
        assertArrayEquals(bytes("\0"), standalone.get("f"));
    }

    @Test
    void wipeEmptiesOnlyThisDisk() {
        StandaloneDisk other = new StandaloneDisk(6);
        other.put("f", bytes("abc"));
        standalone.put("f", bytes("abc"));
        standalone.open().append("g", bytes("de"), WELL);
        standalone.open().sync("g", WELL);
        assertEquals("wiped 2 files of 5 bytes", standalone.faults().wipe());
        assertEquals(0, standalone.unsynced());
        standalone.run();
        assertNull(standalone.get("f"));
        assertNull(standalone.get("g"));
        assertEquals(0, standalone.unsynced());
        standalone.put("g", bytes("new"));
        standalone.kill(CrashPolicy.LOSE_UNSYNCED);
        assertArrayEquals(bytes("new"), standalone.get("g"));
        assertArrayEquals(bytes("abc"), other.get("f"));
    }

    @Test
    void healEndsAllConditions() {
        standalone.put("f", bytes("abc"));
        DiskFaults faults = standalone.faults();
        faults.slow(1_000);
        faults.stall();
        faults.full(true);
        faults.readErrors(Probability.ALWAYS);
        faults.syncErrors(Probability.ALWAYS);
        faults.misdirect(Probability.ALWAYS);
        faults.tear();
        faults.heal();
        long begin = standalone.now();
        standalone.put("f", bytes("defghi"));
        assertEquals(1_020_000, standalone.now() - begin);
        standalone.kill(CrashPolicy.LOSE_UNSYNCED);
        assertArrayEquals(bytes("defghi"), standalone.get("f"));
    }

    @Test
    void latenciesDoNotDependOnOtherKindsOfOperations() {
        assertEquals(writeLatencies(false), writeLatencies(true));
        assertTrue(writeLatencies(false).stream().distinct().count() > 10);
    }

    private static List<Long> writeLatencies(boolean busy) {
        StandaloneDisk standalone = new StandaloneDisk(VARIED, 8);
        List<Long> latencies = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            long begin = standalone.now();
            standalone.open().append("f", bytes("x"), error -> latencies.add(standalone.now() - begin));
            standalone.run();
            if (busy) {
                standalone.get("f");
                standalone.open().sync("f", WELL);
                standalone.open().truncate("f", 0, WELL);
                standalone.open().delete("g", WELL);
                standalone.run();
            }
        }
        return latencies;
    }

    @Test
    void lossesOfACrashDoNotDependOnEarlierCrashes() {
        for (int key = 0; key < 100; key++) {
            assertEquals(lastFate(key, false), lastFate(key, true), "key " + key);
        }
    }

    private static StandaloneDisk.Happening lastFate(int key, boolean killedBefore) {
        StandaloneDisk standalone = new StandaloneDisk(key);
        standalone.put("f", bytes("abc"));
        if (killedBefore) {
            standalone.kill(CrashPolicy.LOSE_UNSYNCED);
        }
        standalone.open().append("f", bytes("0123456789"), WELL);
        standalone.kill(CrashPolicy.LOSE_UNSYNCED);
        return standalone.happenings().get(standalone.happenings().size() - 1);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static byte[] last(byte @Nullable [] bytes, int count) {
        assertNotNull(bytes);
        return Arrays.copyOfRange(bytes, bytes.length - count, bytes.length);
    }
}
