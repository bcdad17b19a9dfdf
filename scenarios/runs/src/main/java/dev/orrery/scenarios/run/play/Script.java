package dev.orrery.scenarios.run.play;

/**
 * Code that drives a run step by step. If a system's cluster is a script, the script starts the nodes, injects the faults and decides when the
 * run ends, and the scenario's servers, workload, faults and duration are not used.
 */
@FunctionalInterface
public interface Script {
    /**
     * Drives a run, which ends when this method returns.
     *
     * @throws Throwable to fail the run
     */
    void run(Stage stage) throws Throwable;
}
