package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.ByKind;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.language.form.Vocabulary;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Optional;

/** Keys of the end of the faults: {@code heal: {at: 50s, converge-within: 5s}}. */
final class HealKeys {
    /** The default time to converge within, in nanoseconds. */
    static final long CONVERGE_NANOS = 5_000_000_000L;

    private static final Form<List<String>> WORDED_CORE = new Choice<List<String>>("core")
            .word("random-quorum", List.of(), "A randomly chosen minimal majority of the servers.")
            .word("all", Heal.ALL, "All servers, including servers that joined during the run.");

    private static final Form<List<String>> NAMED_CORE = new ListForm<>(
            "a list of servers",
            new Vocabulary("server", ProblemCode.UNKNOWN_NODE, scope -> Optional.empty()),
            1,
            true);

    private static final Key<Heal, Long> AT = Key.<Heal, Long>of(
                    "at", Scalars.TIME, Heal::at, "The time at which the faults end.")
            .required()
            .examples("1500ms", "2s");

    private static final Key<Heal, List<String>> CORE = Key.<Heal, List<String>>of(
                    "core",
                    new ByKind<>(
                            "random-quorum, all or a list of servers",
                            WORDED_CORE,
                            NAMED_CORE,
                            core -> core.isEmpty() || core.equals(Heal.ALL) ? WORDED_CORE : NAMED_CORE),
                    Heal::core,
                    "The servers to heal. Faults outside the core last until the end of the run.")
            .defaultValue("all")
            .alwaysWritten()
            .examples("[n1, n2]", "[n2, n3]")
            .exampleSiblings("at: 1500ms");

    private static final Key<Heal, Long> CONVERGE_WITHIN = Key.<Heal, Long>of(
                    "converge-within",
                    Scalars.DURATION,
                    Heal::convergeWithin,
                    "The maximum time after the heal for which clients may get no response (the availability check)"
                            + " and replicas may differ (the convergence check).")
            .defaultValue(Durations.format(CONVERGE_NANOS))
            .defaultDescription(
                    "at least 5s, twice the clients' timeout, and three times the longest lease or timeout of the system")
            .alwaysWritten()
            .examples("1s", "1ms")
            .exampleSiblings("at: 1500ms");

    /** The form of {@code heal}. */
    static final Shape<Heal> SHAPE = Shape.<Heal>of(
                    "heal",
                    "The end of the faults, after which the system must make progress. Safety is checked"
                            + " throughout the run, and availability is checked after the heal.",
                    "faults: [{partition: {shape: isolate, target: {nodes: [n1]}}, at: 500ms}]\nheal: {…}")
            .key(AT)
            .key(CORE)
            .key(CONVERGE_WITHIN)
            .shortForm(List.of(AT))
            .rule((values, scope) -> Limits.beforeTheEnd(values, scope, AT))
            .rule(HealKeys::checkCore)
            .make(values -> new Heal(values.get(AT), values.get(CORE), values.get(CONVERGE_WITHIN)));

    private HealKeys() {}

    /** Returns whether a heal specifies the time to converge. */
    static boolean hasLimit(YamlNode heal) {
        return heal.at(CONVERGE_WITHIN.name()) != null;
    }

    /** Checks the names in the core. The heal is read before the faults, which can add servers, so this is a separate step. */
    static void checkServers(YamlNode heal, Scope scope) {
        if (heal instanceof YamlNode.Mapping keys && keys.find(CORE.name()) instanceof YamlNode.Sequence core) {
            core.items().stream()
                    .filter(YamlNode.Scalar.class::isInstance)
                    .forEach(name -> Vocabularies.SERVER.read(name, scope));
        }
    }

    private static void checkCore(Values values, Scope scope) {
        List<String> core = values.find(CORE);
        int servers = scope.known(Facts.SERVERS).map(names -> names.size()).orElse(0);
        if (core != null && !core.isEmpty() && !core.equals(Heal.ALL) && core.size() <= servers / 2) {
            scope.problem(
                    ProblemCode.NO_QUORUM,
                    values.at(CORE),
                    "a core of " + core.size() + " is not a majority of " + servers + " servers");
        }
    }
}
