package dev.orrery.programs;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * An invariant that fails if a program prints the stack trace of an exception that you have not allowed. It finds bugs that a server
 * survives, such as a {@code NullPointerException} after which the server restarts.
 *
 * <pre>{@code
 * trial.invariant(() -> new PrintedExceptions("java.net.", "EOFException"))
 * }</pre>
 */
@API(status = STABLE, since = "0.2.0")
public final class PrintedExceptions implements Invariant {
    private final List<String> allowed;
    private boolean hasProgram;

    /**
     * Creates the check for one run.
     *
     * @param allowed substrings to match against the first line of a stack trace, such as {@code java.net.ConnectException}
     */
    public PrintedExceptions(String... allowed) {
        this.allowed = List.of(allowed);
    }

    @Override
    public String name() {
        return "no-printed-exception";
    }

    @Override
    public boolean concerns(Process process) {
        return process instanceof ProgramProcess;
    }

    @Override
    public @Nullable String afterEvent(NodeId node, Process process) {
        hasProgram = true;
        String printed = ((ProgramProcess) process).printedException;
        return printed == null || allowed.stream().anyMatch(printed::contains)
                ? null
                : node + " printed an exception: " + printed;
    }

    @Override
    public @Nullable String notExercised() {
        return hasProgram ? null : "no program ran";
    }
}
