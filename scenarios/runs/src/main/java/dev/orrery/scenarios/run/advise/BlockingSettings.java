package dev.orrery.scenarios.run.advise;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.run.judge.Rerun;
import dev.orrery.scenarios.run.observe.NodeOutput;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The search for the settings that prevent every request from succeeding in a run without faults. It reruns the seed with one change at a time. */
final class BlockingSettings {
    private static final long MAX_EVENTS = 200_000;
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?");

    private BlockingSettings() {}

    static Optional<FaultWarning> of(PlayedRun played, RequestLedger ledger, Rerun rerun) {
        Scenario scenario = played.scenario();
        if (ledger.all().stream().anyMatch(Request::succeeded)
                || ledger.counts().decided() == 0
                || scenario.system().isExternal()
                || !played.faults().executed().isEmpty()) {
            return Optional.empty();
        }
        List<String> changes = new ArrayList<>();
        addDefaults(
                "system",
                scenario.system().provider().options(),
                scenario.system().options(),
                changes);
        addDefaults(
                "workload",
                scenario.workload().provider().options(),
                scenario.workload().options(),
                changes);
        scenario.system().options().texts().forEach((name, value) -> {
            if (name.endsWith("timeout")) {
                String longer = NUMBER.matcher(value)
                        .replaceAll(number ->
                                new BigDecimal(number.group()).movePointRight(1).toPlainString());
                changes.add("system.options." + name + "=" + longer);
            }
        });
        changes.addAll(List.of(
                "workload.timeout=" + Durations.format(scenario.duration()),
                "workload.driver=null",
                "network=null",
                "disk=null",
                "cpu=null"));
        changes.removeIf(change -> !helps(change, played, rerun));
        return changes.stream()
                .findFirst()
                .map(first -> FaultWarning.ofSetting(
                        first.substring(0, first.indexOf('=')),
                        "no request succeeded, but some do with --set " + String.join(" or --set ", changes)));
    }

    private static void addDefaults(String key, List<Option<?>> declared, Options values, List<String> changes) {
        declared.stream()
                .filter(values::isChosen)
                .forEach(option -> changes.add(key + ".options." + option.name() + "=" + option.initial()));
    }

    private static boolean helps(String change, PlayedRun played, Rerun rerun) {
        Scenario changed = ScenarioReader.read(
                        "changed",
                        ScenarioWriter.write(played.scenario()),
                        new Overrides(List.of(change)),
                        Catalog.of(played.scenario()))
                .scenario();
        if (changed == null) {
            return false;
        }
        try {
            Rerun.Result run = NodeOutput.muted(() -> rerun.run(changed, MAX_EVENTS));
            return run.result().requests().counts().ok() > 0;
        } catch (RuntimeException | LinkageError rejected) {
            // A custom system may reject the change, which must not cost the original run its result.
            return false;
        }
    }
}
