package dev.orrery.play.engine;

import dev.orrery.algorithms.mutant.Mutant;
import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.campaign.MutantFamily;
import dev.orrery.scenarios.language.keys.PlannedOperationKeys;
import dev.orrery.scenarios.result.RoleRank;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Facts about a system for the page, which knows no system by name. */
final class SystemFacts {
    private static final String MUTANT = "mutant";

    private static final Codec<Mutant<?>> BUG = Codec.object(keys -> {
        keys.written("code", Mutant::code, Codec.TEXT);
        keys.written("description", Mutant::description, Codec.TEXT);
        keys.written("breaks", Mutant::breaks, Codec.TEXT);
        return keys.whole();
    });

    private SystemFacts() {}

    /**
     * Returns a JSON object with {@code ranks}, which decide how each role is drawn, {@code bugs}, which can be planted, {@code operations},
     * examples of those that a client can be asked for, {@code duration}, the scenario's duration in nanoseconds, which the run can
     * exceed, and {@code faultsUntil}, the last nanosecond at which the user can add a fault.
     */
    static String json(Scenario scenario) {
        SystemProvider system = scenario.system().provider();
        Map<String, Object> json = new LinkedHashMap<>();
        Map<String, Object> ranks = new LinkedHashMap<>();
        system.roles().forEach(role -> ranks.put(role, RoleRank.of(role).name().toLowerCase(Locale.ROOT)));
        json.put("ranks", ranks);
        json.put("bugs", bugs(system).stream().map(BUG::json).toList());
        json.put(
                "operations",
                operations(scenario).stream().map(PlannedOperationKeys::example).toList());
        json.put("duration", scenario.duration());
        Heal heal = scenario.faults().heal();
        json.put("faultsUntil", heal == null ? scenario.duration() - 1 : heal.at());
        return JsonText.lines(json);
    }

    private static List<Invocation> operations(Scenario scenario) {
        List<String> served = scenario.system().provider().operations();
        return scenario.workload().hooks().plannable().stream()
                .filter(operation -> served.contains(operation.f()))
                .toList();
    }

    private static List<Mutant<?>> bugs(SystemProvider system) {
        List<Mutant<?>> bugs = new ArrayList<>();
        for (Option<?> option : system.options()) {
            if (option.name().equals(MUTANT) && option.form() instanceof Option.Form.Choice codes) {
                for (MutantFamily family : MutantFamily.values()) {
                    family.mutants().stream()
                            .filter(bug -> codes.words().contains(bug.code()))
                            .forEach(bugs::add);
                }
            }
        }
        return bugs;
    }
}
