package dev.orrery.scenarios.cli.options;

import dev.orrery.reports.balance.ChosenPlacement;
import dev.orrery.reports.balance.ReplayWindow;
import dev.orrery.reports.balance.SimulationInput;
import dev.orrery.sim.cpu.CpuConfig;
import dev.orrery.sim.time.Durations;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code balance --simulate}. */
public final class SimulationOptions {
    private static final long MIN_SERVICE_NANOS = 1_000;
    private static final long MAX_SERVICE_NANOS = 60_000_000_000L;

    @Option(
            names = "--simulate",
            description =
                    "Replay the log through your policy and its alternatives, also with a slow server, a dead server"
                            + " and an extra server, and through the configuration of --then. Reports latency and errors, and with"
                            + " --cache-size also the hit rate and the origin load. Writes the scenario.")
    private boolean enabled;

    @Option(
            names = "--workers",
            paramLabel = "N",
            description = "For --simulate: the number of requests that a server processes simultaneously. Default:"
                    + " inferred from the log.")
    private @Nullable Integer workers;

    @Option(
            names = "--service-time",
            paramLabel = "TIME",
            description = "For --simulate: the mean time that a worker needs for a request, such as 20ms. Default:"
                    + " each request's logged duration without its waiting, or else 50ms.")
    private @Nullable String serviceTime;

    /** Returns whether the user asked for a simulation. */
    public boolean isEnabled() {
        return enabled;
    }

    /**
     * Returns the input of the simulation, still without requests; null if there is no simulation.
     *
     * @throws IllegalArgumentException if an option is invalid
     */
    public @Nullable SimulationInput input(ChosenPlacement chosen) {
        if (!enabled) {
            if (workers != null || serviceTime != null) {
                throw new IllegalArgumentException("--workers and --service-time work only with --simulate");
            }
            return null;
        }
        if (workers != null && (workers < 1 || workers > CpuConfig.MAX_CORES)) {
            throw new IllegalArgumentException(
                    "--workers must be from 1 to " + CpuConfig.MAX_CORES + ", not " + workers);
        }
        Long nanos = serviceTime == null ? null : Durations.parse(serviceTime);
        if (nanos != null && (nanos < MIN_SERVICE_NANOS || nanos > MAX_SERVICE_NANOS)) {
            throw new IllegalArgumentException("--service-time must be from 1us to 1m, not " + serviceTime);
        }
        return new SimulationInput(new ReplayWindow(chosen.placement().members().size()), workers, nanos);
    }
}
