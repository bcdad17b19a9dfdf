package dev.orrery.sim.service;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Binary;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The means to run services on this machine, which {@link java.util.ServiceLoader} discovers. Directories are absolute paths. */
public interface ServiceHost {
    /** The start of the line with which a shell script reports the command that ended it. */
    String FAILED_COMMAND = "orrery: the script stopped at: ";

    /** The end of the log line about a call that fails because it is not simulated. */
    String REFUSED_CALL = " is not simulated, so the call fails";

    /** 1 January 2026, 0:00 UTC, in nanoseconds since 1970: the wall clock at the start of a run. */
    long START_NANOS = 1_767_225_600L * 1_000_000_000;

    /** The limit of the random offset that each boot adds to the wall clock. */
    long MAX_CLOCK_OFFSET_NANOS = 1_000_000;

    /** A program that is prepared, and can boot any number of times. */
    interface Launcher {
        /**
         * Creates the process for one boot.
         *
         * @param nodes the nodes that exist; the list grows during the run
         * @param replicas the service of each node that is one of several replicas, by the node's name
         */
        Boot boot(Host host, List<NodeId> nodes, Map<String, String> replicas);

        /** Returns the installed programs that it executes. */
        List<Binary> binaries();
    }

    /**
     * One boot of a program.
     *
     * @param obstacle returns why the running program is not ready, or null if it is ready
     * @param unseenPaths lists the last paths that the program looked for, and that exist only outside the simulation
     */
    record Boot(Process process, Supplier<@Nullable String> obstacle, Supplier<String> unseenPaths) {}

    /**
     * Prepares a service.
     *
     * @param scripts reads an SQL script from its absolute path
     * @param filter hides the secrets in a line that the program prints
     * @throws dev.orrery.sim.system.SetupException if a program or a file is missing, or the preparation fails
     */
    Launcher service(Service service, String directory, UnaryOperator<String> scripts, UnaryOperator<String> filter);

    /** Prepares a test's command, which ends at its first error and never restarts. */
    Launcher test(String command, Service.Inputs inputs, String directory, UnaryOperator<String> filter);

    /** Returns checksums of the files under some paths, by their relative paths. Orrery's own output is omitted. */
    SortedMap<String, String> checksums(List<String> paths, String directory);

    /** Returns a warning if this machine weakens the determinism of programs; otherwise null. */
    @Nullable
    String warning();
}
