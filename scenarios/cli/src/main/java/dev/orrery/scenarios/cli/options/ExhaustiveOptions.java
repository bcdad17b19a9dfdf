package dev.orrery.scenarios.cli.options;

import dev.orrery.scenarios.explore.ClientBounds;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.sim.explore.Bounds;
import dev.orrery.sim.explore.Search.Order;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** The options of an exhaustive search: its bounds, and the order in which it visits states. */
public final class ExhaustiveOptions {
    /** The order in which states are expanded. */
    enum SearchOrder {
        BREADTH,
        DEPTH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Explains the scheduler here and not with the others, since only {@code orrery run} has it. */
    private static final String HEADING = "%nWith --scheduler exhaustive, Orrery explores all event orders within"
            + " these%nbounds, with crashes and timeouts instead of the scenario's faults. --depth is%nthe maximum"
            + " number of steps on a path, and is unlimited by default.%n";

    /** The options with a heading of their own in the help. */
    private static final class Chosen {
        @Option(
                names = "--search",
                paramLabel = "FIRST",
                description = "The search order: breadth (the default) finds a shortest counterexample, and depth"
                        + " needs less memory.")
        private @Nullable SearchOrder order;

        @Option(
                names = "--crashes",
                paramLabel = "N",
                description = "The maximum number of server crashes on a path. Default: 1.")
        private @Nullable Integer crashes;

        @Option(
                names = "--timers",
                paramLabel = "N",
                description = "The maximum number of timeouts per server. Default: 1. Clients never time out.")
        private @Nullable Integer timers;

        @Option(
                names = "--drops",
                paramLabel = "N",
                description =
                        "The maximum number of lost messages. Default: 0, since any message may be delayed forever.")
        private @Nullable Integer drops;

        @Option(
                names = "--duplicates",
                paramLabel = "N",
                description = "The maximum number of duplicated messages. Default: 0.")
        private @Nullable Integer duplicates;

        @Option(
                names = "--clients",
                paramLabel = "N",
                description = "The number of the scenario's clients that send requests. Default: 2.")
        private @Nullable Integer clients;

        @Option(
                names = "--operations",
                paramLabel = "N",
                description = "The number of operations per client. Default: 1.")
        private @Nullable Integer operations;

        @Option(
                names = "--bound",
                paramLabel = "STATE=N",
                description = "An upper bound on a number that servers report, such as term=2. Steps that exceed it"
                        + " are not taken. Can be repeated.")
        private Map<String, Long> highest = new LinkedHashMap<>();

        @Option(
                names = "--states",
                paramLabel = "N",
                description = "The maximum number of states. A state takes about 30 bytes, and more until it is"
                        + " expanded. Default: 10000000.")
        private @Nullable Integer states;

        @Option(
                names = "--no-symmetry",
                description = "Visit all states, even if the system declares some nodes interchangeable.")
        private boolean withoutSymmetry;
    }

    @ArgGroup(validate = false, heading = HEADING)
    private Chosen chosen = new Chosen();

    /**
     * Returns the bounds of the search.
     *
     * @param depth the maximum number of steps on a path; null if it is unlimited
     */
    public Bounds bounds(@Nullable Integer depth) {
        try {
            return new Bounds(
                    depth == null ? Integer.MAX_VALUE : depth,
                    Objects.requireNonNullElse(chosen.crashes, 1),
                    Objects.requireNonNullElse(chosen.drops, 0),
                    Objects.requireNonNullElse(chosen.duplicates, 0),
                    Objects.requireNonNullElse(chosen.timers, 1),
                    chosen.highest,
                    Objects.requireNonNullElse(chosen.states, Bounds.DEFAULT.maxStates()));
        } catch (IllegalArgumentException wrong) {
            throw new UsageException(wrong);
        }
    }

    /** Returns the numbers of clients and operations. */
    public ClientBounds extent() {
        try {
            return new ClientBounds(
                    Objects.requireNonNullElse(chosen.clients, ClientBounds.DEFAULT.clients()),
                    Objects.requireNonNullElse(chosen.operations, ClientBounds.DEFAULT.operations()));
        } catch (IllegalArgumentException wrong) {
            throw new UsageException(wrong);
        }
    }

    /** Returns the order in which states are expanded. */
    public Order order() {
        return chosen.order == SearchOrder.DEPTH ? Order.DEPTH_FIRST : Order.BREADTH_FIRST;
    }

    /** Returns whether interchangeable nodes are distinguished. */
    public boolean withoutSymmetry() {
        return chosen.withoutSymmetry;
    }

    /** Returns the given options, for the command that reproduces the search. */
    public List<String> words() {
        List<String> words = new ArrayList<>();
        add(words, "--search", chosen.order);
        add(words, "--crashes", chosen.crashes);
        add(words, "--timers", chosen.timers);
        add(words, "--drops", chosen.drops);
        add(words, "--duplicates", chosen.duplicates);
        add(words, "--clients", chosen.clients);
        add(words, "--operations", chosen.operations);
        chosen.highest.forEach((name, value) -> add(words, "--bound", name + "=" + value));
        add(words, "--states", chosen.states);
        if (chosen.withoutSymmetry) {
            words.add("--no-symmetry");
        }
        return words;
    }

    private static void add(List<String> words, String option, @Nullable Object value) {
        if (value != null) {
            words.add(option);
            words.add(value.toString());
        }
    }

    /**
     * Rejects all of these options, for another scheduler.
     *
     * @throws UsageException if one is given
     */
    public void requireUnused() {
        List<String> given = words().stream()
                .filter(word -> word.startsWith("--"))
                .distinct()
                .toList();
        SchedulerOptions.requireNone(given, SchedulerOptions.Scheduler.EXHAUSTIVE);
    }
}
