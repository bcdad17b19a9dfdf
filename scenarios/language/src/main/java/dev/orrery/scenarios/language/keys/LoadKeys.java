package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.Load.Arrival;
import dev.orrery.sim.workload.Load.Stage;
import dev.orrery.sim.workload.OperationId;
import dev.orrery.sim.workload.Rate;
import dev.orrery.sim.workload.WorkloadProvider;
import dev.orrery.sim.workload.shared.Requests;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keys of {@code workload} for the number of clients and their request rate, in the terms of k6. */
final class LoadKeys {

    private static final long SECOND = 1_000_000_000;

    /** The duration of a stage that lasts to the end. */
    private static final long WITHOUT_END = Long.MAX_VALUE;

    private static final Key<Stage, Rate> STAGE_RATE = Key.<Stage, Rate>of(
                    "rate", Scalars.RATE, Stage::rate, "The total request rate of all clients.")
            .required()
            .examples("50/s", "300/s")
            .exampleSiblings("for: 1s");

    private static final Key<Stage, Long> STAGE_LENGTH = Key.<Stage, Long>of(
                    "for", Scalars.DURATION, Stage::length, "The duration of the stage.")
            .required()
            .examples("500ms", "1500ms")
            .exampleSiblings("rate: 50/s");

    private static final Shape<Stage> STAGE = Shape.<Stage>of(
                    "stage",
                    "A period with its own request rate.",
                    "workload: {name: register, stages: [{…}, {rate: 200/s, for: 1s}]}")
            .key(STAGE_RATE)
            .key(STAGE_LENGTH)
            .make(values -> new Stage(values.get(STAGE_RATE), values.get(STAGE_LENGTH)));

    private static final Form<List<Stage>> STAGE_LIST = new ListForm<>("a list of stages", STAGE, 1, false);

    /** A value of the key {@code arrival}. */
    record Spacing(Arrival arrival, boolean inPairs) {
        boolean canBeShared() {
            return arrival != Arrival.STAGGER && !inPairs;
        }
    }

    private static final Choice<Spacing> ARRIVALS = new Choice<Spacing>("arrival")
            .word("constant", new Spacing(Arrival.CONSTANT, false), "Evenly.")
            .word(
                    "poisson",
                    new Spacing(Arrival.POISSON, false),
                    "As a Poisson process, with exponentially distributed gaps.")
            .word(
                    "stagger",
                    new Spacing(Arrival.STAGGER, false),
                    "As in Jepsen. Gaps are exponentially distributed, a busy client builds no backlog, latency is measured from the"
                            + " actual start of a request, and the load ends with the last stage.")
            .word(
                    "pairs",
                    new Spacing(Arrival.CONSTANT, true),
                    "Evenly, but two clients at a time, so that they contend for a lock even at a low rate.");

    static final Key<WorkloadSpec, Integer> CLIENTS = Key.<WorkloadSpec, Integer>of(
                    "clients",
                    Scalars.count(1, Load.MAX_CLIENTS),
                    LoadKeys::clients,
                    "A fixed number of clients, named c1, c2 and so on. Each has at most one operation in progress, so too few clients hold the rate back.")
            .defaultDescription(
                    "as many as the rate needs, up to 10,000; but 5 with `think`, and for locks and other workloads whose requests depend on each other")
            .examples("2", "8")
            .exampleSiblings("name: register")
            .provides((clients, scope) -> scope.provide(Facts.CLIENTS, clients));

    static final Key<WorkloadSpec, Rate> RATE = Key.<WorkloadSpec, Rate>of(
                    "rate",
                    Scalars.RATE,
                    LoadKeys::rate,
                    "The total request rate of all clients, in an open loop. If `clients` holds a request back, its latency is still measured from the intended time.")
            .defaultDescription("100/s (at most 10/s for critical-section), unless `think` or `stages` is given")
            .examples("20/s", "200/s")
            .exampleSiblings("name: register");

    static final Key<WorkloadSpec, Distribution> THINK = Key.<WorkloadSpec, Distribution>of(
                    "think",
                    DistributionKeys.FORM,
                    workload -> workload.load() instanceof Load.Closed closed ? closed.think() : null,
                    "The think time in a closed loop. Each client waits for a response, pauses for this time, and"
                            + " then sends its next request.")
            .defaultDescription("an open loop")
            .examples("10ms", "50ms..100ms", "{distribution: exponential, mean: 20ms}")
            .exampleSiblings("name: register");

    static final Key<WorkloadSpec, List<Stage>> STAGES = Key.<WorkloadSpec, List<Stage>>of(
                    "stages",
                    STAGE_LIST,
                    workload -> workload.load() instanceof Load.Open open && !isPlain(open) ? open.stages() : null,
                    "An open loop with a changing rate. The stages run in order, and the last rate applies until the"
                            + " end of the run.")
            .defaultDescription("a constant rate")
            .examples(
                    "[{rate: 50/s, for: 1s}, {rate: 200/s, for: 1s}]",
                    "[{rate: 100/s, for: 1s}, {rate: 20/s, for: 1s}]")
            .exampleSiblings("name: register");

    static final Key<WorkloadSpec, Spacing> ARRIVAL = Key.<WorkloadSpec, Spacing>of(
                    "arrival",
                    ARRIVALS,
                    workload -> workload.load() instanceof Load.Open open
                                    && (open.arrival() != Arrival.CONSTANT || open.inPairs())
                            ? new Spacing(open.arrival(), open.inPairs())
                            : null,
                    "The spacing of requests in an open loop.")
            .defaultDescription("constant, but pairs for critical-section at its default rate")
            .examples("constant", "poisson")
            .exampleSiblings("name: register, rate: 50/s");

    private static final Choice<Boolean> DISPATCHES = new Choice<Boolean>("dispatch")
            .word(
                    "own-client",
                    false,
                    "Each client has its own arrivals, which wait for it even if other clients are idle.")
            .word(
                    "idle-client",
                    true,
                    "Any idle client takes the next arrival, as in k6. An arrival waits only if all clients are busy.");

    static final Key<WorkloadSpec, Boolean> DISPATCH = Key.<WorkloadSpec, Boolean>of(
                    "dispatch",
                    DISPATCHES,
                    LoadKeys::dispatch,
                    "The client that sends a request, with constant or poisson arrivals.")
            .defaultDescription(
                    "a further client if `clients` is omitted; otherwise own-client, but idle-client for the requests workload")
            .examples("own-client", "idle-client")
            .exampleSiblings("name: register, rate: 50/s, arrival: poisson");

    private static final Form<OperationId> OPERATION = new TextForm<>(
            "a client and an operation number, such as c1/3",
            ProblemCode.NOT_A_NAME,
            OperationId::parse,
            OperationId::toString,
            Scalars.pattern("^c[1-9][0-9]{0,5}/[1-9][0-9]{0,17}$"));

    static final Key<WorkloadSpec, List<OperationId>> ONLY = Key.<WorkloadSpec, List<OperationId>>of(
                    "only",
                    new ListForm<>("a list of operations, such as [c1/1, c2/3]", OPERATION, 1, true),
                    WorkloadSpec::only,
                    "The operations to invoke, each identified by its client and sequence number. All other"
                            + " operations are skipped, without changing the remaining ones. `orrery shrink` writes"
                            + " this key.")
            .whenOmitted(List.of(), "all are invoked")
            .examples("[c1/1, c2/1]", "[c1/1, c1/2, c2/4]")
            .exampleSiblings("name: register");

    private LoadKeys() {}

    /** Adds the keys and rules of the load to the mapping. */
    static void addTo(Shape<WorkloadSpec> shape) {
        shape.key(CLIENTS)
                .key(RATE)
                .key(THINK)
                .key(STAGES)
                .key(ARRIVAL)
                .key(DISPATCH)
                .key(ONLY)
                .atMostOne(List.of(RATE, THINK, STAGES))
                .atMostOne(List.of(THINK, DISPATCH))
                .rule(LoadKeys::checkArrival)
                .rule(LoadKeys::checkDispatch)
                .rule(LoadKeys::checkTurns)
                .rule(LoadKeys::checkStages);
    }

    /** Returns 100 per second. For exclusive work, returns at most 10 per second, and a rate that fills at most a quarter of the time. */
    private static Rate defaultRate(long exclusiveNanos) {
        if (exclusiveNanos == 0) {
            return new Rate(100, SECOND);
        }
        long perHour = 3600 * SECOND / 4 / exclusiveNanos;
        return perHour >= 3600
                ? new Rate(Math.min(10, perHour / 3600), SECOND)
                : new Rate(Math.max(1, perHour), 3600 * SECOND);
    }

    static boolean isDefault(Values values) {
        return !values.has(RATE) && !values.has(THINK) && !values.has(STAGES);
    }

    private static boolean isSharedByDefault(WorkloadProvider workload, Spacing spacing) {
        return workload instanceof Requests && spacing.canBeShared();
    }

    static Load load(Values values, WorkloadProvider workload, long exclusiveNanos) {
        int clients = ClientKeys.clients(values);
        Distribution think = values.find(THINK);
        if (think != null) {
            return new Load.Closed(clients, think);
        }
        Spacing spacing = values.has(ARRIVAL)
                ? values.get(ARRIVAL)
                : new Spacing(
                        Arrival.CONSTANT,
                        exclusiveNanos > 0 && isDefault(values) && !Boolean.TRUE.equals(values.find(DISPATCH)));
        List<Stage> stages = values.find(STAGES);
        return new Load.Open(
                clients,
                spacing.arrival(),
                stages == null
                        ? List.of(new Stage(
                                values.has(RATE) ? values.get(RATE) : defaultRate(exclusiveNanos), WITHOUT_END))
                        : stages,
                spacing.inPairs(),
                values.has(DISPATCH) ? values.get(DISPATCH) : isSharedByDefault(workload, spacing),
                /* isElastic= */ false);
    }

    /** Makes the load elastic, unless the scenario limits its clients in some way. */
    static WorkloadSpec withDefaultClients(WorkloadSpec workload, Values values) {
        boolean isFixed =
                values.has(CLIENTS) || workload.zones().total() > 0 || Boolean.FALSE.equals(values.find(DISPATCH));
        return !isFixed && workload.canBeElastic() && workload.load() instanceof Load.Open open
                ? workload.withLoad(open.elastic())
                : workload;
    }

    /** Returns the number of clients to write; null if it is the default. */
    private static @Nullable Integer clients(WorkloadSpec workload) {
        Load load = workload.load();
        boolean isDefault = workload.canBeElastic() ? load.isElastic() : load.clients() == Load.DEFAULT_CLIENTS;
        return isDefault ? null : load.clients();
    }

    private static void checkTurns(Values values, Scope scope) {
        List<OperationId> only = values.find(ONLY);
        int clients = scope.known(Facts.CLIENTS).orElse(Load.MAX_CLIENTS);
        if (only == null) {
            return;
        }
        for (OperationId turn : only) {
            if (Integer.parseInt(turn.client().substring(1)) > clients) {
                scope.problem(
                        ProblemCode.UNKNOWN_NODE,
                        values.at(ONLY),
                        "unknown client '" + turn.client() + "' in " + turn + ": the number of clients is " + clients);
            }
        }
    }

    private static void checkStages(Values values, Scope scope) {
        List<Stage> stages = values.find(STAGES);
        long end = scope.known(Facts.END).orElse(Long.MAX_VALUE);
        if (stages == null || !(values.at(STAGES) instanceof YamlNode.Sequence places)) {
            return;
        }
        long left = end;
        for (int i = 0; i < stages.size(); i++) {
            if (left <= 0) {
                scope.problem(
                        ProblemCode.NEVER_BEGINS,
                        places.items().get(i),
                        "the run ends at " + Durations.format(end) + ", before this stage starts");
                return;
            }
            left -= stages.get(i).length();
        }
    }

    /** Returns the rate to write; null if the workload has no effective rate. */
    private static @Nullable Rate rate(WorkloadSpec workload) {
        return isPlain(workload.load()) && !WorkloadKeys.ignores(workload.provider(), "rate")
                ? ((Load.Open) workload.load()).stages().getFirst().rate()
                : null;
    }

    /** Returns the value of {@code dispatch} to write; null if it is the default or has no effect. */
    private static @Nullable Boolean dispatch(WorkloadSpec workload) {
        if (!(workload.load() instanceof Load.Open open) || workload.hooks().setsOwnPace()) {
            return null;
        }
        boolean usual = isSharedByDefault(workload.provider(), new Spacing(open.arrival(), open.inPairs()));
        return open.isShared() == usual ? null : open.isShared();
    }

    private static boolean isPlain(Load load) {
        return load instanceof Load.Open open
                && open.stages().size() == 1
                && open.stages().get(0).length() == WITHOUT_END;
    }

    private static void checkDispatch(Values values, Scope scope) {
        Spacing spacing = values.find(ARRIVAL);
        if (Boolean.TRUE.equals(values.find(DISPATCH)) && spacing != null && !spacing.canBeShared()) {
            scope.problem(
                    ProblemCode.EXCLUDE_EACH_OTHER,
                    values.at(DISPATCH),
                    "'idle-client' needs constant or poisson arrivals: change 'arrival', or remove 'dispatch'");
        }
    }

    private static void checkArrival(Values values, Scope scope) {
        if (values.has(ARRIVAL) && values.has(THINK)) {
            scope.problem(
                    ProblemCode.EXCLUDE_EACH_OTHER,
                    values.keyAt(ARRIVAL),
                    "'arrival' applies only to an open loop, but 'think' selects a closed loop");
        }
    }
}
