package dev.orrery.scenarios.cli.options;

import dev.orrery.reports.balance.ChosenPlacement;
import dev.orrery.reports.balance.Replication;
import dev.orrery.scenarios.cli.output.Terminal;
import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.placement.KeyFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the key file and for the replicas of each key, shared by {@code place} and {@code balance}. */
public final class KeyOptions {

    @Option(
            names = {"-k", "--keys"},
            paramLabel = "FILE",
            description = "The key file: a list, a CSV or TSV table, or an access log, optionally gzipped. Use - for"
                    + " standard input.")
    private @Nullable String file;

    @Option(
            names = "--field",
            paramLabel = "NAME",
            description =
                    "The part of each line that is the key: a column's name or number; url, path, target, host-url,"
                            + " client, user, referer or user-agent in an access log; or line for the whole line.")
    private @Nullable String field;

    @Option(
            names = {"-r", "--replicas"},
            paramLabel = "R",
            description =
                    "The number of nodes per key. The preferred node is listed first. Default:" + " ${DEFAULT-VALUE}.")
    private int replicas = 1;

    @Option(names = "--across-zones", description = "Place a key's replicas in different zones where possible.")
    private boolean acrossZones;

    /**
     * Takes the key file from a parameter of the command.
     *
     * @throws UsageException if the option specifies a file too
     */
    public void useFile(String parameter) {
        if (file != null) {
            throw new UsageException("specify one key file, not both " + file + " and " + parameter);
        }
        file = parameter;
    }

    /** Returns whether a key file was specified. */
    public boolean hasFile() {
        return file != null;
    }

    /** Returns the field that holds the key, or null if the user has not specified it. */
    public @Nullable String field() {
        return field;
    }

    /**
     * Returns the number of nodes for each key.
     *
     * @throws UsageException if the placement cannot provide that many
     */
    public Replication replication(ChosenPlacement chosen) {
        chosen.checkReplicas(replicas);
        return new Replication(replicas, acrossZones);
    }

    /** Returns the key file. */
    public KeyFile file() {
        return new KeyFile(file);
    }

    /** Returns the key file just before it is read. If it is standard input, a terminal shows what the command is waiting for. */
    public KeyFile prompted() {
        if (file().path() == null && Terminal.isError()) {
            Invocation.report("reading keys from standard input, one per line");
        }
        return file();
    }
}
