package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.fault.ConnectionReset;
import dev.orrery.sim.fault.FaultAction;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.ProcessFault;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Problems of scenarios whose question the system, as it is configured, answers in a way that misleads. */
final class UnfitSystem {
    private final SystemSpec system;
    private final Scope scope;

    /** @param scope scope to which problems are reported */
    UnfitSystem(SystemSpec system, Scope scope) {
        this.system = system;
        this.scope = scope;
    }

    /** Warns of checks that can fail although nothing is wrong. */
    void checkGuarantees(Collection<String> checks, YamlNode place) {
        for (String check : checks) {
            String reason = system.hooks().contradiction(check, system.options());
            if (reason != null) {
                scope.problem(ProblemCode.UNFIT_CHECK, place, reason);
                return;
            }
        }
    }

    /** Rejects an option for zones if no client shares a zone with a server. */
    void checkZones(List<String> ofClients, YamlNode place) {
        String option = system.hooks().optionForZones(system.options());
        if (option != null
                && system.nodes().stream()
                        .map(SystemSpec.Node::zone)
                        .filter(Objects::nonNull)
                        .noneMatch(ofClients::contains)) {
            scope.problem(
                    ProblemCode.NEEDS_ANOTHER_KEY,
                    place,
                    "'" + option
                            + "' has no effect, because no client is in a zone with servers: set the zones in 'system.nodes' and 'workload.zones'");
        }
    }

    /** Warns about a server that returns with an empty disk, if the system's checks require it to remember its votes. */
    void checkWipes(List<PlannedFault> faults, YamlNode.Sequence places) {
        boolean remembersVotes = system.provider().checks().stream()
                .anyMatch(check -> check.name().equals("term-monotonic"));
        for (int i = 0; remembersVotes && i < faults.size(); i++) {
            if (faults.get(i).fault().action() instanceof ProcessFault.Kill kill
                    && kill.disk() == CrashPolicy.WIPE
                    && (kill.restartAfter() != null || scope.known(Facts.HEAL).isPresent())) {
                scope.problem(
                        ProblemCode.NEEDS_STABLE_STORAGE,
                        places.items().get(i),
                        system.provider().name()
                                + " assumes stable storage, so a wiped server can violate its safety checks"
                                + (system.hooks().tolerates("replace-node", system.options())
                                        ? ": to model a new disk, use replace-node"
                                        : ""));
                return;
            }
        }
    }

    /** Rejects the faults that only other systems support. */
    void checkSupport(List<PlannedFault> faults, YamlNode.Sequence places) {
        for (int i = 0; i < faults.size(); i++) {
            FaultAction action = faults.get(i).fault().action();
            String need = action instanceof ProcessFault.Errors && !system.hasErrorResponses()
                    ? "'errors' needs the system load-balancer"
                    : action instanceof ConnectionReset && !system.isNative()
                            ? "'reset' needs services or a real server"
                            : null;
            if (need != null) {
                scope.problem(
                        ProblemCode.NEEDS_ANOTHER_KEY,
                        places.items().get(i),
                        "the fault " + need + ". To make requests to "
                                + system.provider().name() + " fail, use stop or loss");
            }
        }
    }
}
