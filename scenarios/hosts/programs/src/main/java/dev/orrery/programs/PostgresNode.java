package dev.orrery.programs;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.reports.text.SqlScript;
import dev.orrery.sim.node.NodeId;
import dev.orrery.supervisor.NativeProgram;
import dev.orrery.supervisor.RealServers;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apiguardian.api.API;

/** A node that runs the real PostgreSQL. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public final class PostgresNode extends Node {

    private final long addedAt;

    NativeProgram program;

    PostgresNode(Sim sim, NodeId id, NativeProgram program) {
        super(sim, id);
        this.program = program;
        addedAt = sim.nanos();
    }

    /**
     * Lets the database start with the result of an SQL script. The script runs with {@code psql}, only once for all seeds.
     *
     * @param script a resource on the test's class path, or a file
     * @throws IllegalArgumentException if the script is missing, or one of its statements fails
     */
    public PostgresNode sql(String script) {
        if (sim.nanos() > addedAt) {
            throw new IllegalStateException(this + " has already booted: call sql directly after sim.postgres");
        }
        program = RealServers.withSql(program, String.valueOf(Path.of(script).getFileName()), read(script));
        return this;
    }

    private static String read(String script) {
        try (InputStream resource =
                Thread.currentThread().getContextClassLoader().getResourceAsStream(script)) {
            if (resource == null && !Files.isRegularFile(Path.of(script))) {
                throw new IllegalArgumentException("the script '" + script
                        + "' is neither on the class path nor a file: put it in src/test/resources");
            }
            try (InputStream in = resource == null ? Files.newInputStream(Path.of(script)) : resource) {
                return SqlScript.read(in);
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(
                    "cannot read the script '" + script + "': " + unreadable.getMessage(), unreadable);
        }
    }

    /** Returns the JDBC URL of the database, with the user name. */
    public String url() {
        return "jdbc:postgresql://" + name() + "/postgres?user=postgres";
    }
}
