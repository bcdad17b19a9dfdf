package dev.orrery.scenarios.cli;

import java.util.List;

/** The commands whose classes the launcher lets Java archive. They write their files to the working directory. */
public final class SampleCommands {
    private static final List<List<String>> ALL = List.of(
            List.of(
                    "run",
                    "raft-leader-isolated",
                    "--seed=1",
                    "--charts",
                    "--set=duration=10s",
                    "--set=heal.at=5s",
                    "--set=thresholds.unavailable=< 5s",
                    "--set=faults=[{partition: {target: leader}, at: 1s, for: 1s}, {kill: {restart-after: 1s}, at: 3s}]"),
            List.of("export", "runs/latest", "--to=porcupine-json", "-o", "history.json"),
            List.of("check", "history.json"),
            List.of("export", "runs/latest", "--to=csv", "-o", "requests.csv"),
            List.of("report", "requests.csv", "--no-charts"),
            List.of("sweep", "raft-steady", "--seeds=2", "--set=duration=2s"),
            List.of("balance", "--nodes=a,b,c", "--no-charts", "--no-ranking"));

    private SampleCommands() {}

    /** Runs all commands. If one cannot work on this machine, the archive still has the classes of the others. */
    public static void main(String[] args) {
        System.setProperty("java.awt.headless", "true");
        ALL.forEach(command -> Orrery.execute(command.toArray(String[]::new)));
    }
}
