package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Nemesis.Profile.NETWORK;
import static dev.orrery.sim.fault.Nemesis.Profile.PARTITIONS;
import static dev.orrery.sim.fault.Parameters.someTime;
import static dev.orrery.sim.fault.RandomFault.MS;
import static dev.orrery.sim.fault.RandomFault.anyDirection;
import static dev.orrery.sim.fault.RandomFault.anyLinks;
import static dev.orrery.sim.fault.RandomFault.percent;
import static dev.orrery.sim.network.Block.DROP;
import static dev.orrery.sim.network.Block.QUEUE;

import dev.orrery.sim.fault.Draws.Choice;
import dev.orrery.sim.fault.Links.Direction;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.NetworkFault.Partition.Shape;
import dev.orrery.sim.network.Block;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.network.LinkCondition.Corrupting;
import dev.orrery.sim.network.LinkCondition.Doubling;
import dev.orrery.sim.network.LinkCondition.Impairment;
import dev.orrery.sim.network.LinkCondition.Late;
import dev.orrery.sim.network.LinkCondition.Lossy;
import dev.orrery.sim.network.LinkCondition.Narrow;
import dev.orrery.sim.network.LinkCondition.Reordering;
import dev.orrery.sim.network.Overflow;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.time.DurationRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A fault of links, each of which ends independently of others that overlap it. By default it hits all links of the protocol. */
public sealed interface LinkFault extends FaultAction {

    /** The faults of the network that a nemesis generates. */
    List<RandomFault> RANDOM = List.of(
            RandomFault.of("PARTITION", PARTITIONS, (random, length) -> {
                Shape shape = random.pick(List.of(
                        Shape.ISOLATE,
                        Shape.HALVES,
                        Shape.MAJORITY,
                        Shape.MINORITY_THIRD,
                        Shape.BRIDGE,
                        Shape.MAJORITIES_RING));
                Direction direction = shape == Shape.MAJORITIES_RING ? Direction.BOTH : anyDirection(random);
                Block block = random.pick(List.of(DROP, DROP, DROP, Block.REJECT, QUEUE, Block.DELIVER_AND_TIME_OUT));
                return new Partition(shape, Target.one(), direction, block, List.of());
            }),
            impaired("LOSS", (random, length) -> new Lossy(percent(random, 1, 50), anyCorrelation(random))),
            impaired("DUPLICATE", (random, length) -> new Doubling(percent(random, 1, 50), anyCorrelation(random))),
            impaired(
                    "REORDER",
                    (random, length) -> new Reordering(
                            percent(random, 1, 50), anyCorrelation(random), new DurationRange(MS, 50 * MS))),
            impaired(
                    "CORRUPT",
                    (random, length) -> new Corrupting(percent(random, 1, 20), anyCorrelation(random), true)),
            impaired("DELAY", (random, length) -> {
                long typical = MS << random.below(9);
                return new Late(Distribution.exponential(typical), typical);
            }),
            impaired(
                    "BANDWIDTH",
                    (random, length) -> new Narrow(
                            1024L << random.below(10),
                            (64 * 1024) >> random.below(6),
                            random.pick(List.of(Overflow.values())))),
            RandomFault.of("CLOG", NETWORK, (random, length) -> {
                boolean atOnce = random.below(2) == 0;
                Target target = anyEnd(random);
                Links links = anyLinks(random);
                return (atOnce ? new Clog(links) : new Swizzle(length, links)).on(target);
            }));

    private static RandomFault impaired(String name, RandomFault.Draw<Impairment> draw) {
        return RandomFault.of(name, NETWORK, (random, length) -> {
            Impairment condition = draw.from(random, length);
            return new AimedFault(anyEnd(random), new Impaired(condition, anyLinks(random)));
        });
    }

    private static Target anyEnd(RandomStream random) {
        return random.below(2) == 0 ? Target.all() : Target.one();
    }

    private static Probability anyCorrelation(RandomStream random) {
        return random.below(2) == 0 ? Probability.NEVER : percent(random, 1, 90);
    }

    /** Returns the links that it hits. */
    Links links();

    /** Returns the same fault for other links. */
    LinkFault withLinks(Links other);

    /** Links that lose, change or delay messages. The condition says how. */
    record Impaired(Impairment condition, Links links) implements LinkFault {
        @Override
        public LinkFault withLinks(Links other) {
            return new Impaired(condition, other);
        }

        @Override
        public Behaviour behaviour() {
            return links.imposing(condition.kind(), condition::describe, condition);
        }
    }

    /** Clogged links: all messages are held, and released at the end of the fault. */
    record Clog(Links links) implements LinkFault {
        @Override
        public LinkFault withLinks(Links other) {
            return new Clog(other);
        }

        @Override
        public Behaviour behaviour() {
            return links.imposing("clog", where -> "links " + where + " are clogged", new LinkCondition.Cut(QUEUE));
        }
    }

    /**
     * Links that are clogged one target after the other, and released in another order, as FoundationDB does.
     *
     * @param stagger time in nanoseconds within which the targets are clogged, and released again after the fault's duration; more than 0
     */
    record Swizzle(long stagger, Links links) implements LinkFault, CompositeFault {
        /** Creates a fault after checking the stagger. */
        public Swizzle {
            someTime("a stagger", stagger);
        }

        @Override
        public LinkFault withLinks(Links other) {
            return new Swizzle(stagger, other);
        }

        @Override
        public Behaviour behaviour() {
            return CompositeFault.named("clog", true);
        }

        @Override
        public List<PlannedFault> parts(List<NodeId> nodes, long now, @Nullable Long length, long key) {
            Distribution delay = Distribution.uniform(0, stagger);
            List<PlannedFault> clogs = new ArrayList<>();
            for (NodeId node : nodes) {
                long own = CompositeFault.key(key, node);
                long begin = delay.sample(Choice.AFTER.of(own));
                long end = delay.sample(Choice.LENGTH.of(own));
                clogs.add(new PlannedFault(
                        new Clog(links).on(Target.nodes(node.name())),
                        new Timing.At(now + begin),
                        length == null ? null : DurationRange.exactly(Math.max(0, length + end - begin))));
            }
            return clogs;
        }
    }
}
