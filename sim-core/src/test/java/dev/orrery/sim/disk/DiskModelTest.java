package dev.orrery.sim.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the disk with a model that remembers all changes and replays them to compute the content of a file. The model does not
 * draw the losses of a kill: it follows the disk's report, change by change, and requires that it names each unsynced change exactly
 * once, and no others.
 */
@Tag("seeds")
class DiskModelTest {
    private static final int SEEDS = Boolean.getBoolean("orrery.allSeeds") ? 1_500 : 300;
    private static final List<String> NAMES = List.of("a", "b", "c", "d");

    @Test
    void diskAgreesWithTheModel() {
        int taken = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            taken += new Trial(seed).run();
        }
        assertTrue(taken > SEEDS, "changes lost or torn: " + taken);
    }

    private enum State {
        UNSYNCED,
        DURABLE,
        LOST
    }

    /** A write ({@code bytes}) or a truncation of one file. */
    private static final class Change {
        final int offset;
        byte @Nullable [] bytes;
        State state = State.UNSYNCED;

        Change(int offset, byte @Nullable [] bytes) {
            this.offset = offset;
            this.bytes = bytes;
        }

        void sync() {
            state = state == State.UNSYNCED ? State.DURABLE : state;
        }

        int length() {
            return bytes == null ? 0 : bytes.length;
        }
    }

    /** A name bound to a file, or to none; a renaming also unbinds another name. */
    private static final class Naming {
        final String name;
        final @Nullable List<Change> file;
        final @Nullable String unbound;
        State state = State.UNSYNCED;

        Naming(String name, @Nullable List<Change> file, @Nullable String unbound) {
            this.name = name;
            this.file = file;
            this.unbound = unbound;
        }
    }

    private static final class Trial {
        private final String seed;
        private final TestRandom random;
        private final StandaloneDisk standalone;
        private final List<Naming> namings = new ArrayList<>();

        Trial(int seed) {
            this.seed = "seed " + seed;
            this.random = new TestRandom(seed);
            this.standalone = new StandaloneDisk(seed);
        }

        /** The number of changes that kills have discarded. */
        int run() {
            int taken = 0;
            for (int life = 0; life < 4; life++) {
                for (int step = random.below(30); step > 0; step--) {
                    act(NAMES.get(random.below(NAMES.size())));
                    compare(false);
                    for (int events = random.below(3); events > 0; events--) {
                        standalone.step();
                    }
                }
                taken += end();
                compare(false);
            }
            standalone.run();
            compare(true);
            return taken;
        }

        private void act(String name) {
            Disk disk = standalone.open();
            List<Change> file = names(State.UNSYNCED).get(name);
            switch (random.below(10)) {
                case 0, 1, 2 -> {
                    byte[] bytes = random.bytes(random.below(20));
                    model(name, file, file == null ? 0 : content(file, State.UNSYNCED).length, bytes);
                    disk.append(name, bytes, StandaloneDisk::requireNone);
                }
                case 3, 4 -> {
                    byte[] bytes = random.bytes(random.below(20));
                    int offset = random.below(50);
                    model(name, file, offset, bytes);
                    disk.write(name, offset, bytes, StandaloneDisk::requireNone);
                }
                case 5 -> {
                    int length = random.below(50);
                    if (file != null && length < content(file, State.UNSYNCED).length) {
                        file.add(new Change(length, null));
                    }
                    disk.truncate(name, length, error -> expectFile(file, error));
                }
                case 6 -> {
                    String to = NAMES.get(random.below(NAMES.size()));
                    if (file != null && !to.equals(name)) {
                        namings.add(new Naming(to, file, name));
                    }
                    disk.rename(name, to, error -> expectFile(file, error));
                }
                case 7 -> {
                    if (file != null) {
                        namings.add(new Naming(name, null, null));
                    }
                    disk.delete(name, StandaloneDisk::requireNone);
                }
                default -> sync(name, file);
            }
        }

        private void model(String name, @Nullable List<Change> file, int offset, byte[] bytes) {
            List<Change> target = file;
            if (target == null) {
                target = new ArrayList<>();
                namings.add(new Naming(name, target, null));
            }
            if (bytes.length > 0) {
                target.add(new Change(offset, bytes.clone()));
            }
        }

        private void sync(String name, @Nullable List<Change> file) {
            List<Change> covered = file == null ? List.of() : List.copyOf(file);
            int last = -1;
            for (int i = 0; i < namings.size(); i++) {
                last = namings.get(i).file == null || namings.get(i).file == file ? i : last;
            }
            List<Naming> coveredNamings = file == null ? List.of() : List.copyOf(namings.subList(0, last + 1));
            standalone.open().sync(name, error -> {
                expectFile(file, error);
                covered.forEach(Change::sync);
                coveredNamings.forEach(naming -> naming.state = State.DURABLE);
            });
        }

        private void expectFile(@Nullable List<Change> file, @Nullable DiskError error) {
            assertEquals(file == null ? DiskError.NO_SUCH_FILE : null, error, seed);
        }

        /** Ends the incarnation in a random way. Returns the number of discarded changes. */
        private int end() {
            switch (random.below(5)) {
                case 0 -> standalone.kill(CrashPolicy.KEEP);
                case 1 -> {
                    standalone.stopAndStart();
                    namings.forEach(naming -> {
                        naming.state = State.DURABLE;
                        if (naming.file != null) {
                            naming.file.forEach(Change::sync);
                        }
                    });
                }
                case 2 -> {
                    standalone.kill(CrashPolicy.WIPE);
                    namings.clear();
                }
                default -> {
                    return losePower();
                }
            }
            return 0;
        }

        private int losePower() {
            int reportedBefore = standalone.happenings().size();
            CrashReport report = standalone.kill(CrashPolicy.LOSE_UNSYNCED);
            List<StandaloneDisk.Happening> fates = standalone
                    .happenings()
                    .subList(reportedBefore, standalone.happenings().size());
            Iterator<StandaloneDisk.Happening> next = fates.iterator();
            boolean lost = false;
            for (Naming naming : namings) {
                if (naming.state == State.UNSYNCED) {
                    StandaloneDisk.Happening fate = next.next();
                    assertEquals(naming.name, fate.file(), seed);
                    naming.state = fate.what().equals("name-kept") ? State.DURABLE : State.LOST;
                    assertFalse(lost && naming.state == State.DURABLE, seed + ": a name kept after a lost one");
                    lost |= naming.state == State.LOST;
                }
            }
            namings.removeIf(naming -> naming.state == State.LOST);
            for (Map.Entry<String, List<Change>> file : names(State.DURABLE).entrySet()) {
                for (Change change : file.getValue()) {
                    if (change.state == State.UNSYNCED) {
                        settle(file.getKey(), change, next.next());
                    }
                }
            }
            assertFalse(next.hasNext(), seed + ": a fate of what was not unsynced");
            assertEquals(
                    fates.stream().filter(fate -> fate.what().endsWith("kept")).count(), report.kept(), seed);
            assertEquals(
                    fates.stream().filter(fate -> fate.what().equals("torn")).count(), report.torn(), seed);
            return report.lost() + report.torn();
        }

        private void settle(String file, Change change, StandaloneDisk.Happening fate) {
            assertEquals(file, fate.file(), seed);
            assertEquals(change.offset, fate.offset(), seed);
            switch (fate.what()) {
                case "kept" -> assertEquals(change.length(), fate.length(), seed);
                case "lost" -> {
                    change.state = State.LOST;
                    return;
                }
                case "torn" -> {
                    assertTrue(fate.length() > 0 && fate.length() < change.length(), seed);
                    change.bytes = Arrays.copyOf(Objects.requireNonNull(change.bytes), (int) fate.length());
                }
                default -> throw new AssertionError(seed + ": " + fate);
            }
            change.state = State.DURABLE;
        }

        /** Returns the current file names, or the durable ones for {@link State#DURABLE}. */
        private Map<String, List<Change>> names(State least) {
            Map<String, List<Change>> names = new TreeMap<>();
            for (Naming naming : namings) {
                if (naming.state == State.DURABLE || naming.state == least) {
                    if (naming.unbound != null) {
                        names.remove(naming.unbound);
                    }
                    if (naming.file == null) {
                        names.remove(naming.name);
                    } else {
                        names.put(naming.name, naming.file);
                    }
                }
            }
            return names;
        }

        /** Returns the number of changes that a kill could discard: of names, and of the bytes of each file that may survive it. */
        private int unsynced() {
            int count = 0;
            List<List<Change>> files = new ArrayList<>(names(State.DURABLE).values());
            for (Naming naming : namings) {
                count += naming.state == State.UNSYNCED ? 1 : 0;
                if (naming.state == State.UNSYNCED
                        && naming.file != null
                        && files.stream().noneMatch(file -> file == naming.file)) {
                    files.add(naming.file);
                }
            }
            for (List<Change> file : files) {
                count += (int) file.stream()
                        .filter(change -> change.state == State.UNSYNCED)
                        .count();
            }
            return count;
        }

        private static byte[] content(List<Change> file, State least) {
            byte[] content = {};
            for (Change change : file) {
                if (change.state == State.DURABLE || change.state == least) {
                    byte[] bytes = change.bytes;
                    if (bytes == null) {
                        content = Arrays.copyOf(content, Math.min(content.length, change.offset));
                    } else {
                        content = Arrays.copyOf(content, Math.max(content.length, change.offset + bytes.length));
                        System.arraycopy(bytes, 0, content, change.offset, bytes.length);
                    }
                }
            }
            return content;
        }

        /** Asserts that each file has the length of the model, and its content if the test can wait for a read. */
        private void compare(boolean wait) {
            assertEquals(unsynced(), standalone.unsynced(), seed);
            Map<String, List<Change>> names = names(State.UNSYNCED);
            for (String name : NAMES) {
                List<Change> file = names.get(name);
                byte[] content = file == null ? null : content(file, State.UNSYNCED);
                assertEquals(
                        content == null ? -1 : content.length, standalone.open().length(name), seed);
                int from = content == null || content.length == 0 ? 0 : random.below(content.length);
                if (content != null) {
                    byte[] expected = Arrays.copyOfRange(content, from, Math.min(content.length, from + 16));
                    standalone.open().read(name, from, 16, (bytes, error) -> assertArrayEquals(expected, bytes, seed));
                }
                if (wait) {
                    assertArrayEquals(content, standalone.get(name), seed);
                }
            }
        }
    }
}
