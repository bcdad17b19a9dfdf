package dev.orrery.programs;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.scenarios.run.play.Stage;
import dev.orrery.sim.fault.DiskFault;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A series of faults of one kind, for {@link Sim#randomFaults}. The seed chooses each fault's start, duration and node. By default, the next fault
 * starts 3 s after the previous one has ended, on average. Half of the faults last from 10 ms to 1 s, and the others up to 10 s.
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public final class RandomFaults {
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000_000_000;
    private static final long DEFAULT_GAP = 3 * SECOND;
    private static final List<DurationRange> DEFAULT_LENGTHS =
            List.of(new DurationRange(10 * MILLISECOND, SECOND), new DurationRange(SECOND, 10 * SECOND));

    /** Starts one fault. It returns null if the chosen node cannot have this fault now. */
    @FunctionalInterface
    private interface Kind {
        @Nullable
        ActiveFault start(Faults faults, List<Node> shuffled, RandomStream random);
    }

    private final Kind kind;
    private final List<Node> nodes;
    private final long gap;
    private final List<DurationRange> lengths;

    private RandomFaults(Kind kind, List<Node> nodes, long gap, List<DurationRange> lengths) {
        this.kind = kind;
        this.nodes = nodes;
        this.gap = gap;
        this.lengths = lengths;
    }

    private static RandomFaults of(Node[] nodes, Kind kind) {
        if (nodes.length == 0) {
            throw new IllegalArgumentException("random faults need at least one node, such as kills(a, b)");
        }
        return new RandomFaults(kind, List.of(nodes).stream().distinct().toList(), DEFAULT_GAP, DEFAULT_LENGTHS);
    }

    /** Returns a series that skips a fault if another fault keeps its node down. */
    private static RandomFaults ofProcesses(Node[] nodes, Kind kind) {
        return of(
                nodes,
                (faults, all, random) -> faults.down(all.get(0)) == null ? kind.start(faults, all, random) : null);
    }

    /** Returns faults that {@linkplain Sim#kill kill} one of the nodes and restart it. */
    public static RandomFaults kills(Node... nodes) {
        return ofProcesses(nodes, (faults, all, random) -> faults.kill(all.get(0)));
    }

    /** Returns faults that {@linkplain Sim#powerCut cut the power} of one of the nodes and restart it. */
    public static RandomFaults powerCuts(Node... nodes) {
        return ofProcesses(nodes, (faults, all, random) -> faults.powerCut(all.get(0)));
    }

    /** Returns faults that {@linkplain Sim#stop stop} one of the nodes gracefully and restart it. */
    public static RandomFaults stops(Node... nodes) {
        return ofProcesses(nodes, (faults, all, random) -> faults.stop(all.get(0)));
    }

    /** Returns faults that {@linkplain Sim#pause pause} one of the nodes. */
    public static RandomFaults pauses(Node... nodes) {
        return ofProcesses(nodes, (faults, all, random) -> faults.pause(all.get(0)));
    }

    /** Returns faults that split the nodes into two {@linkplain Sim#partition(List, List) partitioned} sides. A single node is isolated. */
    public static RandomFaults partitions(Node... nodes) {
        return of(nodes, (faults, all, random) -> {
            if (all.size() == 1) {
                return faults.isolate(all.get(0));
            }
            int split = 1 + random.below(all.size() / 2);
            return faults.partition(all.subList(0, split), all.subList(split, all.size()));
        });
    }

    /** Returns faults that {@linkplain Sim#delay delay} the packets of one of the nodes by 10 ms to 2.56 s. */
    public static RandomFaults delays(Node... nodes) {
        return of(nodes, (faults, all, random) -> delay(faults, all.get(0), (10 * MILLISECOND) << random.below(9)));
    }

    static ActiveFault delay(Faults faults, Node node, long nanos) {
        return faults.impair(
                node,
                new LinkCondition.Late(Distribution.constant(nanos), 0),
                "are delayed by " + Durations.brief(nanos));
    }

    /** Returns faults that {@linkplain Sim#shiftClock shift the wall clock} of one of the nodes forward or back, by 10 ms to 82 s. */
    public static RandomFaults clockJumps(Node... nodes) {
        return of(nodes, (faults, all, random) -> {
            long step = (10 * MILLISECOND) << random.below(14);
            return faults.shiftClock(all.get(0), random.below(2) == 0 ? step : -step);
        });
    }

    /** Returns faults that {@linkplain Sim#fillDisk fill the disk} of one of the nodes. */
    public static RandomFaults fullDisks(Node... nodes) {
        return of(nodes, (faults, all, random) -> faults.ofDisk(all.get(0), new DiskFault.Full(), "is full"));
    }

    /** Returns a copy with another mean time from the end of one fault to the start of the next. */
    public RandomFaults every(Duration meanGap) {
        if (meanGap.toMillis() < 1) {
            throw new IllegalArgumentException("the time between faults must be at least 1ms, but is " + meanGap);
        }
        return new RandomFaults(kind, nodes, meanGap.toNanos(), lengths);
    }

    /** Returns a copy whose faults last for a random time in this range. */
    public RandomFaults lasting(Duration min, Duration max) {
        return new RandomFaults(kind, nodes, gap, List.of(new DurationRange(min.toNanos(), max.toNanos())));
    }

    /**
     * Starts the series, and returns the action that ends it.
     *
     * @param key identifies the series within its run; all choices follow from it, so omitting one fault leaves the others unchanged
     */
    Runnable start(Stage stage, Faults faults, String key) {
        stage.askForRandomFaults();
        Series series = new Series(stage, faults, key);
        series.plan(0);
        return series::end;
    }

    private final class Series {
        private final Stage stage;
        private final Faults faults;
        private final String key;
        private @Nullable ActiveFault current;
        private boolean isOver;

        Series(Stage stage, Faults faults, String key) {
            this.stage = stage;
            this.faults = faults;
            this.key = key;
        }

        void plan(int number) {
            String id = key + "." + number;
            RandomStream random = new RandomStream(stage.simulation().seed().key("random fault " + id));
            DurationRange range = random.pick(lengths);
            long length = random.between(range.min(), range.max());
            after(random.between(1, 2 * gap), () -> {
                stage.injectRandom(id, () -> {
                    List<Node> shuffled = new ArrayList<>(nodes);
                    random.shuffle(shuffled);
                    current = kind.start(faults, shuffled, random);
                });
                after(length, () -> {
                    endCurrent();
                    plan(number + 1);
                });
            });
        }

        private void after(long nanos, Runnable step) {
            stage.simulation().at(stage.simulation().now() + nanos, () -> {
                if (!isOver) {
                    step.run();
                }
            });
        }

        private void endCurrent() {
            if (current != null) {
                current.close();
            }
        }

        void end() {
            isOver = true;
            endCurrent();
        }
    }
}
