package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.fault.ProcessFault;
import java.util.Optional;

/** A time that the scenario lacks, with the key that would supply it. No limit can be met on such a guess. */
public record GuessedTime(String key, String timeAndFix) {
    /** Returns the first time that the scenario lacks; empty if the run guessed none. */
    public static Optional<GuessedTime> in(PlayedRun played) {
        return in(played.scenario())
                .or(
                        () -> played.system().participatingServices().stream()
                                .filter(_ ->
                                        !played.scenario().network().distances().isEmpty())
                                .findFirst()
                                .map(
                                        node -> new GuessedTime(
                                                "network.distances",
                                                "the distances to " + node
                                                        + ", which is in no zone: remove 'network.distances', or use a 'profile' with one zone")));
    }

    /** Returns the first time that every run of a scenario has to guess; empty if there is none. */
    public static Optional<GuessedTime> in(Scenario scenario) {
        if (scenario.cpu().isEmpty()
                && scenario.faults().faults().stream()
                        .anyMatch(planned ->
                                planned.fault().action() instanceof ProcessFault.Slow slow && slow.cost() == 0)) {
            return Optional.of(new GuessedTime(
                    "cpu", "the speed of the slow node: set 'cpu.service-time', or the fault's 'cost'"));
        }
        return Optional.empty();
    }
}
