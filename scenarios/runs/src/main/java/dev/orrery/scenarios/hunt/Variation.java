package dev.orrery.scenarios.hunt;

import static dev.orrery.scenarios.hunt.DrawnFaults.logarithmic;
import static dev.orrery.scenarios.hunt.DrawnFaults.tolerates;

import dev.orrery.scenarios.NodeRemoval;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyValue;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.Rate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws a variation of a scenario: other faults, size, load and network, and other values of options that the scenario does not set.
 *
 * <p>Faults that cause permanent damage are omitted. Instead, one server dies permanently in a fifth of the variations. A system declares its
 * limits with {@code SystemHooks.tolerates}, {@code SystemHooks.survivesLossOf} and {@code Option.varied}.
 */
public final class Variation {
    /** The number of variations to draw until one is valid. */
    private static final int TRIES = 20;

    /** The interval of the seeds that run as written if variations omit a check or threshold, so that a hunt judges those too. */
    static final int UNVARIED_EVERY = 20;

    private static final int MAX_PATTERNS = 4;

    /** The largest weight of an operation in a mix. */
    private static final int MAX_WEIGHT = 15;

    /** The number of operations that a higher rate may lead to. Longer runs take so much time that a hunt tries few variations. */
    private static final long MANY_OPERATIONS = 20_000;

    private final Scenario base;
    private final long key;

    /** The time at which the faults end, in virtual nanoseconds. */
    private final long end;

    private final DrawnFaults drawnFaults;

    /** Whether the servers are replaced one after the other. */
    private final boolean isRolling;

    private Variation(Scenario written, long key) {
        this.key = key;
        isRolling = InterruptedChanges.canReplace(written) && random("rolling").below(5) == 0;
        Scenario featured = withOptions(written);
        // A change of the membership often fails by never ending, and other durations could remove the heal.
        Scenario timed = isRolling ? featured : DrawnDurations.applyTo(featured, written, random("durations"));
        base = withFewerClients(withFewerServers(
                timed.faults().heal() == null ? withOptions(timed) : DrawnDurations.withTimeForTimeouts(timed)));
        Heal heal = base.faults().heal();
        end = heal == null ? base.duration() : heal.at();
        drawnFaults = new DrawnFaults(base, end);
    }

    /** Returns the scenario of one run: the given one, or its variation for this seed if it asks for variations. */
    public static Scenario of(Scenario scenario, Seed seed) {
        if (!varies(scenario, seed)) {
            return scenario.hunt() ? scenario.withHunt(false) : scenario;
        }
        Scenario base = scenario.withHunt(false).withCriteria(withoutDeadlines(scenario), scenario.goals(), List.of());
        // Otherwise the scenarios of a campaign would all get the same faults for the same seed.
        long key = Mix.combine(
                seed.key("hunt"),
                Mix.hash(base.system().provider().name()
                        + base.workload().provider().name()
                        + base.duration()));
        for (int attempt = 0; attempt < TRIES; attempt++) {
            Scenario drawn = draw(base, Mix.combine(key, attempt));
            if (drawn != null) {
                return withoutIgnoredOptions(drawn, base);
            }
        }
        return base;
    }

    /** Returns whether a seed runs a variation, and not the scenario as written. */
    public static boolean varies(Scenario scenario, Seed seed) {
        return scenario.hunt()
                && (seed.value() % UNVARIED_EVERY != 0
                        || HuntScope.skipped(scenario).isEmpty());
    }

    /** Resets the drawn options that other options switch off. They would count as tested. */
    private static Scenario withoutIgnoredOptions(Scenario drawn, Scenario written) {
        Scenario scenario = drawn;
        for (OptionOwner owner : OptionOwner.values()) {
            for (Option<?> option : owner.declared(drawn)) {
                if (owner.values(drawn).isChosen(option)
                        && owner.isOpen(written, option)
                        && option.ignoredBecauseOf(owner.values(drawn)).isPresent()) {
                    scenario = Objects.requireNonNullElse(owner.with(scenario, option, option.initial()), scenario);
                }
            }
        }
        return scenario;
    }

    /** Returns the checks that hold under any faults or are expected to fail; all checks if there is no such check. */
    static List<Check> withoutDeadlines(Scenario scenario) {
        List<Check> checks = scenario.checks();
        List<Check> timeless = checks.stream()
                .filter(check ->
                        scenario.expectedFailure().filter(check.name()::equals).isPresent()
                                || !(check instanceof Check.OnHistory history
                                        && history.make().get().hasDeadline()))
                .toList();
        return timeless.isEmpty() ? checks : timeless;
    }

    private RandomStream random(String choice) {
        return new RandomStream(Mix.combine(key, Mix.hash(choice)));
    }

    /** Returns a scenario that may have fewer servers, if the members of its system may change. */
    private Scenario withFewerServers(Scenario written) {
        List<SystemSpec.Node> servers = written.system().nodes();
        RandomStream random = random("servers");
        return isRolling || (tolerates(written, "remove-node") && random.below(3) == 0)
                ? NodeRemoval.withServers(written, servers.subList(0, (int) logarithmic(random, 1, servers.size())))
                : written;
    }

    /** Returns a scenario that may have fewer clients. Their requests repair much in passing, so a quiet system shows other bugs. */
    private Scenario withFewerClients(Scenario written) {
        RandomStream random = random("clients");
        int clients = written.workload().load().clients();
        return random.below(3) == 0 ? NodeRemoval.withClients(written, (int) logarithmic(random, 1, clients)) : written;
    }

    /** Returns a variation; null if the scenario language refuses it, or if its options are not made for its faults. */
    private static @Nullable Scenario draw(Scenario written, long key) {
        try {
            Scenario drawn = new Variation(written, key).scenario();
            if (kinds(drawn.faults()).anyMatch(kind -> tolerates(written, kind) && !tolerates(drawn, kind))) {
                return null;
            }
            ScenarioReader.Reading reading = read(drawn);
            // A system that relies on clocks may fail if they are worse than it assumes.
            return Stream.of(ProblemCode.CLOCKS_EXCEED_BOUND, ProblemCode.CUTS_OFF_NO_NODE)
                            .anyMatch(
                                    code -> reading.has(code) && !read(written).has(code))
                    ? null
                    : reading.scenario();
        } catch (IllegalArgumentException refused) {
            return null;
        }
    }

    private static Stream<String> kinds(FaultPlan plan) {
        Nemesis nemesis = plan.nemesis();
        return Stream.concat(
                plan.faults().stream().map(planned -> planned.fault().kind()),
                nemesis == null ? Stream.empty() : Nemesis.kinds(nemesis.profile()).stream());
    }

    private Scenario scenario() {
        FaultPlan plan = faults();
        if (plan.heal() != null && mayNeverCatchUp(plan)) {
            if (DrawnDurations.needsRecovery(base)) {
                throw new IllegalArgumentException("the final reads need the heal");
            }
            plan = new FaultPlan(plan.faults(), plan.nemesis(), null);
        }
        return withNetwork(base.withWorkload(workload()).withFaults(plan));
    }

    /**
     * Returns whether a server joins although the scenario lowers the capacity. It may copy data more slowly than clients write. Clients with
     * circuit breakers also spend their probes on every server that has left.
     */
    private boolean mayNeverCatchUp(FaultPlan plan) {
        SystemSpec system = base.system();
        if (base.workload().driver().circuitBreaker() != null
                && kinds(plan).anyMatch(List.of("remove-node", "replace-node")::contains)) {
            return true;
        }
        return kinds(plan).anyMatch(List.of("add-node", "replace-node")::contains)
                && system.provider().options().stream()
                        .anyMatch(option -> option.anyValue() == AnyValue.SAFE
                                && !option.variations().isEmpty()
                                && side(option, system.options().get(option))
                                        == side(
                                                option,
                                                option.parse(option.variations().get(0))));
    }

    /** Compares a value with the option's default. Only numbers have two sides. */
    private static int side(Option<?> option, Object value) {
        return value instanceof Long number && option.initialValue() instanceof Long initial
                ? Long.compare(number, initial)
                : value.equals(option.initialValue()) ? 0 : 1;
    }

    private static ScenarioReader.Reading read(Scenario scenario) {
        return ScenarioReader.read("variation", ScenarioWriter.write(scenario), Overrides.NONE, Catalog.of(scenario));
    }

    /** Changes half of the options that the scenario leaves open or, in a third of the variations, nearly all of them together. */
    private Scenario withOptions(Scenario written) {
        int oneInUnchanged = random("features").below(3) == 0 ? 8 : 2;
        Scenario scenario = written;
        // A value may be valid only together with that of a later option, as lease reads are with a short lease.
        for (int pass = 0; pass < 2; pass++) {
            for (OptionOwner owner : OptionOwner.values()) {
                for (Option<?> option : owner.declared(written)) {
                    RandomStream random = random("option " + option.name());
                    if (hasSafeValues(option, written, written.faults().heal() != null)
                            && owner.isOpen(scenario, option)
                            && random.below(oneInUnchanged) != 0) {
                        scenario = Objects.requireNonNullElse(
                                owner.with(scenario, option, random.pick(option.variations())), scenario);
                    }
                }
            }
        }
        return scenario;
    }

    /** Returns whether an option has other values with which a correct system passes a scenario's checks, with or without its heal. */
    static boolean hasSafeValues(Option<?> option, Scenario scenario, boolean hasHeal) {
        return !option.variations().isEmpty()
                && switch (option.anyValue()) {
                    case LIVE -> true;
                    case SAFE -> !hasHeal;
                    case WEAKER -> hasOnlyOwnChecks(scenario);
                };
    }

    private static boolean hasOnlyOwnChecks(Scenario scenario) {
        WorkloadSpec workload = scenario.workload();
        return Stream.concat(
                        scenario.system().provider().checks().stream(),
                        workload.provider().checks(workload.options()).stream())
                .map(Check::name)
                .toList()
                .containsAll(scenario.checks().stream().map(Check::name).toList());
    }

    /**
     * Returns the workload with fewer keys, so that clients compete more, and with other weights of its operations. The rate grows only
     * without a heal, because an overloaded system does not recover.
     */
    private WorkloadSpec workload() {
        WorkloadSpec workload = base.workload();
        WorkloadSpec.Keys keys = workload.keys();
        RandomStream random = random("load");
        if (keys.kind() != WorkloadSpec.Keys.Kind.HOTSPOT && random.below(2) == 0) {
            int fewer = (int) logarithmic(random, 1, keys.count());
            workload = workload.withKeys(keys.first(fewer));
        }
        if (random.below(3) == 0) {
            Map<String, Long> parts = new LinkedHashMap<>(workload.mix().parts());
            parts.replaceAll((operation, weight) -> weight == 0 ? 0 : logarithmic(random, 1, MAX_WEIGHT));
            workload = workload.withMix(new OperationMix(parts));
        }
        if (workload.load() instanceof Load.Open open
                && !workload.hooks().setsOwnPace()
                && base.faults().heal() == null) {
            long factor = Math.min(1L << random.below(3), Math.max(1, MANY_OPERATIONS / operations(open)));
            List<Load.Stage> stages = open.stages().stream()
                    .map(stage -> new Load.Stage(
                            new Rate(stage.rate().count() * factor, stage.rate().per()), stage.length()))
                    .toList();
            workload = workload.withLoad(open.withStages(stages));
        }
        return workload;
    }

    /** Returns about how many operations a run has at the highest rate of its load, at least 1. */
    private long operations(Load.Open open) {
        return open.stages().stream()
                .mapToLong(stage -> base.duration() / stage.rate().gap())
                .reduce(1, Math::max);
    }

    /**
     * Returns a scenario whose network may lose and duplicate more messages. A heal ends that, since the times that it allows are meant for the
     * scenario's own network.
     */
    private Scenario withNetwork(Scenario drawn) {
        NetworkConfig network = network();
        FaultPlan plan = drawn.faults();
        if (plan.heal() == null) {
            return drawn.withNetwork(network);
        }
        List<PlannedFault> faults = new ArrayList<>(plan.faults());
        if (!network.loss().equals(base.network().loss())) {
            faults.add(drawnFaults.throughout("loss", "percent: " + network.loss()));
        }
        if (!network.duplicate().equals(base.network().duplicate())) {
            faults.add(drawnFaults.throughout("duplicate", "percent: " + network.duplicate()));
        }
        return drawn.withFaults(new FaultPlan(faults, plan.nemesis(), plan.heal()));
    }

    private NetworkConfig network() {
        NetworkConfig network = base.network();
        List<Probability> rare = List.of(Probability.percent(1), Probability.percent(5));
        RandomStream random = random("network");
        return new NetworkConfig(
                network.latency(),
                random.below(2) == 0 ? network.loss() : random.pick(rare),
                random.below(2) == 0 ? network.duplicate() : random.pick(rare),
                network.distances(),
                network.deliveries());
    }

    /**
     * Returns some of the scenario's own faults, and new ones. Those with permanent damage are left out: a scenario gives its system the time for a
     * repair between them, which other faults would take away.
     */
    private FaultPlan faults() {
        RandomStream random = random("faults");
        FaultPlan own = base.faults();
        List<PlannedFault> faults = new ArrayList<>();
        for (PlannedFault fault : own.faults()) {
            if (random.below(2) == 0 && !fault.fault().isPermanent()) {
                faults.add(fault);
            }
        }
        Nemesis nemesis = random.below(2) == 0 ? own.nemesis() : null;

        List<Function<RandomStream, List<PlannedFault>>> patterns =
                new ArrayList<>(Collections.nCopies(4, drawnFaults::ofServers));
        patterns.addAll(Collections.nCopies(
                base.workload().hooks().hasClients() ? 3 : 0, each -> List.of(drawnFaults.ofClient(each))));
        patterns.addAll(Collections.nCopies(2, drawnFaults::burst));
        patterns.addAll(Collections.nCopies(2, drawnFaults::succession));
        patterns.add(drawnFaults::duplicatesAcrossRestarts);
        if (InterruptedChanges.canTransfer(base)) {
            patterns.add(each -> new InterruptedChanges(drawnFaults, end, each).transfers(base));
        }
        // With more patterns, the system is hardly ever up.
        for (long count = random.between(1, MAX_PATTERNS); count > 0; count--) {
            faults.addAll(patterns.remove(random.below(patterns.size())).apply(random("fault " + count)));
        }
        RandomStream late = random("late messages");
        if (late.below(3) == 0 && tolerates(base, "reorder")) {
            faults.add(drawnFaults.lateMessages(late));
        }
        // Outside the core of a heal, the drawn faults would stay for ever.
        Heal heal = own.heal();
        FaultPlan plan = new FaultPlan(
                faults, nemesis, heal == null ? null : new Heal(heal.at(), Heal.ALL, heal.convergeWithin()));
        RandomStream loss = random("loss of a server");
        if (isRolling) {
            List<PlannedFault> replacements =
                    new InterruptedChanges(drawnFaults, end, random("replacements")).replacements();
            return new FaultPlan(
                    loss.below(2) == 0 ? ServerLoss.during(replacements, base.system(), loss) : replacements,
                    null,
                    plan.heal());
        }
        return loss.below(5) == 0 ? ServerLoss.addTo(plan, base, drawnFaults, loss) : plan;
    }
}
