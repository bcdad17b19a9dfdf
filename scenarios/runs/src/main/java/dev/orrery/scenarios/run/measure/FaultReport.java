package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Suggestion;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.ExecutedPlan.Step;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.run.play.FaultRecord;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.MessageTraffic;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Links.Direction;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.network.Delivery;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the faults that were executed in a run. */
public final class FaultReport {
    private static final String SUFFIX = "-plan";

    private FaultReport() {}

    /** Returns the executed faults, and the planned faults and named messages that did not occur. */
    static ExecutedPlan of(PlayedRun played) {
        FaultRecord faults = played.faults();
        FaultLabels labels = new FaultLabels(played);
        List<Step> steps = faults.executed().stream()
                .map(fault -> step(fault, labels.of(fault)))
                .toList();
        List<String> never = new ArrayList<>(faults.neverFired());

        played.events().unsent().forEach(unsent -> never.add(neverSent(unsent, played)));
        return new ExecutedPlan(
                steps,
                ScenarioWriter.faults(faults.executedPlan()),
                never,
                faults.heldBack(),
                faults.executed().stream()
                        .flatMap(fault -> Stream.ofNullable(
                                        faults.withoutEffect().get(fault.id()))
                                .map(reason -> FaultWarning.ofStep(
                                        fault.id(), fault.planned().fault().kind(), reason)))
                        .toList());
    }

    /** Describes a message that the scenario names but no node sent. */
    public static String neverSent(Delivery unsent, PlayedRun played) {
        List<String> kinds =
                played.events().traffic().stream().map(MessageTraffic::kind).toList();
        String meant = kinds.contains(unsent.kind())
                ? ""
                : Suggestion.nearest(unsent.kind(), kinds)
                        .map(kind -> ", did you mean " + kind + "?")
                        .orElse("");
        return "no message " + unsent.name() + " was sent" + meant;
    }

    private static Step step(ExecutedFault fault, String label) {
        return new Step(
                fault.id(),
                fault.at(),
                fault.until() == ExecutedFault.NEVER ? null : fault.until(),
                fault.planned().fault().kind(),
                fault.nodes().stream().map(NodeId::name).toList(),
                direction(fault.planned().fault()),
                fault.what(),
                label);
    }

    /** Returns the direction of a one-way partition; otherwise null. */
    static @Nullable String direction(Fault fault) {
        return fault instanceof Partition partition && partition.direction() != Direction.BOTH
                ? partition.direction().name().toLowerCase(Locale.ROOT)
                : null;
    }

    /** Returns the scenario with the executed faults in place of the planned ones, and with the seed of the run. */
    public static Scenario executed(Scenario scenario, Seed seed, FaultPlan plan) {
        return scenario.withName(scenario.name() + SUFFIX).withSeed(seed).withFaults(plan);
    }
}
