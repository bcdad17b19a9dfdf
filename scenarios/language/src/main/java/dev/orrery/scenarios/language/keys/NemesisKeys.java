package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.ByKind;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Converted;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.sim.fault.Budget;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.fault.Nemesis.Profile;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.time.DurationRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keys of the generator of random faults: {@code nemesis: {profile: partitions, intensity: 30%}}. */
final class NemesisKeys {

    private static final int A_MINORITY = -1;
    private static final long MIN_NANOS = 1_000_000;

    private static final String FRAME = "duration: 10s\nnemesis: {…}";

    private static final Map<Profile, String> PROFILES = new LinkedHashMap<>();

    static {
        PROFILES.put(Profile.PARTITIONS, "Partitions of every shape.");
        PROFILES.put(Profile.CRASHES, "Kills, stops, pauses, slow processes and rolling restarts.");
        PROFILES.put(Profile.DISKS, "Disk faults.");
        PROFILES.put(Profile.CLOCKS, "Clock faults.");
        PROFILES.put(Profile.NETWORK, "Network faults, including partitions.");
        PROFILES.put(Profile.MEMBERSHIP, "Adding, removing and replacing servers, and leadership transfers.");
        PROFILES.put(Profile.ALL, "All fault types except membership.");
    }

    private static final Key<Budget, Integer> WIPED = budget(
                    "wiped", Budget::wiped, "The maximum number of servers that lose their disk.")
            .defaultValue("0");

    private static final Key<Budget, Integer> DAMAGED = budget(
                    "damaged",
                    Budget::damaged,
                    "The maximum number of servers whose durable data is corrupted, including wiped servers.")
            .whenOmitted(A_MINORITY, "a minority");

    private static final Key<Budget, Integer> LOST = budget(
                    "lost",
                    Budget::lost,
                    "The maximum number of servers that are permanently down, including corrupted servers.")
            .whenOmitted(A_MINORITY, "a minority");

    private static final Shape<Budget> BUDGET = Shape.<Budget>of(
                    "budget",
                    "Limits on the permanent data loss and server loss that a nemesis may cause. Faults that exceed"
                            + " the budget are skipped and reported in the result.",
                    "duration: 20s\nnemesis: {profile: disks, swarm: false, intensity: 90%, budget: {…}}")
            .key(WIPED)
            .key(DAMAGED)
            .key(LOST)
            .make(values -> new Budget(values.get(WIPED), values.get(DAMAGED), values.get(LOST)));

    private static final Key<Nemesis, Profile> PROFILE = Key.<Nemesis, Profile>of(
                    "profile", Scalars.choice("profile", PROFILES), Nemesis::profile, "The fault types to choose from.")
            .defaultValue("all")
            .examples("partitions", "crashes");

    private static final Key<Nemesis, Boolean> SWARM = Key.<Nemesis, Boolean>of(
                    "swarm",
                    Scalars.FLAG,
                    Nemesis::swarm,
                    "Whether each run uses a random mix of faults (swarm testing), in which some types are disabled"
                            + " and others are frequent. Otherwise, all fault types in the profile are equally"
                            + " likely.")
            .defaultValue("true")
            .examples("true", "false");

    private static final Key<Nemesis, Probability> INTENSITY = Key.<Nemesis, Probability>of(
                    "intensity",
                    Scalars.PERCENT,
                    Nemesis::intensity,
                    "The average percentage of time during which faults are active. Must be greater than 0%.")
            .defaultValue("30%")
            .examples("20%", "80%");

    private static final Key<Nemesis, DurationRange> LENGTHS = Key.<Nemesis, DurationRange>of(
                    "for",
                    Scalars.RANGE,
                    Nemesis::lengths,
                    "The length of each period with faults, from 1ms to 720h. Each kill, stop or pause lasts that long, so there are no rolling restarts. To cause failovers, make it longer than your system's failure detector waits.")
            .defaultDescription("mostly 100ms to 6.4s, and sometimes up to half of the run or 51.2s")
            .examples("500ms", "1s..2s");

    private static final Key<Nemesis, List<String>> TARGETS = Key.<Nemesis, List<String>>of(
                    "targets",
                    new ListForm<>("a list of servers and roles", Vocabularies.SERVER_OR_ROLE, 1, true),
                    Nemesis::targets,
                    "The servers and roles that the faults affect, except for membership changes. A partition isolates one of them, or a minority. A fault is skipped while no node matches.")
            .whenOmitted(List.of(), "all servers; if services have a leader or primary, half of the faults target it")
            .examples("[leader]", "[n1, n2]");

    private static final Key<Nemesis, Budget> SPARED = Key.<Nemesis, Budget>of(
                    "budget", BUDGET, Nemesis::budget, "Limits on permanent data loss and server loss.")
            .defaultValue("{}")
            .defaultDescription("a minority may be corrupted or lost")
            .examples("{wiped: 1}", "{lost: 0}");

    private static final Shape<Nemesis> LONG = Shape.<Nemesis>of(
                    "nemesis",
                    "A generator of random faults. It derives a fault schedule from the run's seed, with quiet"
                            + " periods between the faults.",
                    FRAME)
            .key(PROFILE)
            .key(SWARM)
            .key(INTENSITY)
            .key(LENGTHS)
            .key(TARGETS)
            .key(SPARED)
            .rule((values, scope) -> {
                DurationRange lengths = values.find(LENGTHS);
                if (lengths != null && (lengths.min() < MIN_NANOS || lengths.max() > Scenario.MAX_DURATION)) {
                    scope.problem(
                            ProblemCode.NOT_A_RANGE,
                            values.at(LENGTHS),
                            "'for' must be from 1ms to 720h, not " + lengths);
                }
            })
            .rule((values, scope) -> {
                Probability intensity = values.find(INTENSITY);
                if (intensity != null && intensity.isNever()) {
                    scope.problem(
                            ProblemCode.NOT_A_PERCENTAGE,
                            values.at(INTENSITY),
                            "'intensity' must be greater than 0%: to disable random faults, write nemesis: off");
                }
            })
            .make(values -> new Nemesis(
                            values.get(PROFILE), values.get(SWARM), values.get(INTENSITY), values.get(SPARED))
                    .with(values.find(LENGTHS), values.get(TARGETS)));

    private static final Form<Optional<Nemesis>> SHORT = shortForm();

    private static final Form<Optional<Nemesis>> OF_MAPPING =
            new Converted<>(LONG, Optional::of, Optional::orElseThrow);

    /** The form of {@code nemesis}. */
    static final Form<Optional<Nemesis>> FORM = new ByKind<>(
            "off, a profile such as partitions, or a mapping with the keys profile, swarm, intensity, for, targets and budget",
            SHORT,
            OF_MAPPING,
            nemesis -> nemesis.map(NemesisKeys::isUsual).orElse(true) ? SHORT : OF_MAPPING);

    private NemesisKeys() {}

    private static Key<Budget, Integer> budget(String name, Key.Getter<Budget, Integer> getter, String description) {
        return Key.<Budget, Integer>of(name, Scalars.count(0, 10_000), getter, description)
                .examples("0", "2");
    }

    private static boolean isUsual(Nemesis nemesis) {
        return nemesis.equals(usual(nemesis.profile()));
    }

    private static Nemesis usual(Profile profile) {
        return new Nemesis(profile, true, Nemesis.INTENSITY, Budget.MINORITY);
    }

    private static Form<Optional<Nemesis>> shortForm() {
        Choice<Optional<Nemesis>> words =
                new Choice<Optional<Nemesis>>("profile").word("off", Optional.empty(), "No random faults.");
        PROFILES.forEach(
                (profile, description) -> words.word(Scalars.word(profile), Optional.of(usual(profile)), description));
        return words;
    }
}
