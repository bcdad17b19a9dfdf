package dev.orrery.algorithms.file;

import dev.orrery.algorithms.file.FileMessage.Renewal;
import dev.orrery.algorithms.file.MetadataClient.Pending;
import dev.orrery.algorithms.file.tree.Part;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The files that a client has open for writing, by their fencing tokens, which serve as descriptors. Writes stay in the memory of the client until an
 * fsync or a close. If the outcome of one of these is unknown, or it failed, the file is closed, and the changes since the last fsync are lost.
 */
final class OpenFiles {
    /** The number of signs of life in the time of a lease. */
    private static final int RENEWALS = 4;

    private final Host host;
    private final List<NodeId> metadataServers;
    private final FileOptions options;
    private final FileRules rules;
    private final MetadataClient names;
    private final BlockNumbers numbers;
    private final BlockWriter writer;
    private final BlockReader reader;
    private final Timer renewal;
    private final Map<Long, OpenFile> files = new TreeMap<>();

    OpenFiles(
            Host host,
            List<NodeId> metadataServers,
            FileOptions options,
            FileRules rules,
            MetadataClient names,
            BlockNumbers numbers) {
        this.host = host;
        this.metadataServers = metadataServers;
        this.options = options;
        this.rules = rules;
        this.names = names;
        this.numbers = numbers;
        writer = new BlockWriter(host, names, options);
        reader = new BlockReader(host, names, options);
        renewal = host.timer("renew-leases", this::renew);
    }

    private void renew() {
        if (!files.isEmpty()) {
            renewal.set(Math.max(1, options.lease() / RENEWALS));
            Renewal message = new Renewal(List.copyOf(files.keySet()));
            metadataServers.forEach(server -> host.send(server, message));
        }
    }

    void open(Pending operation) {
        names.askForFile(operation, "open", operation.invocation().value(), list -> {
            Long token = (Long) list.get(2);
            Layout layout = new Layout(Extent.listOf(list, 3), options.blockBytes(), rules);
            files.put(token, new OpenFile((Long) list.get(1), token, layout, numbers));
            if (!renewal.isSet()) {
                renewal.set(options.lease() / RENEWALS);
            }
            operation.completion().ok(token);
        });
    }

    /**
     * Executes an operation on an open file.
     *
     * @param arguments the descriptor, and then numbers that are not negative
     */
    void invoke(Pending operation, List<?> arguments) {
        OpenFile file = arguments.get(0) instanceof Long token ? files.get(token) : null;
        if (file == null) {
            operation.completion().fail("this client does not have the file open, or has restarted since");
            return;
        }
        switch (operation.invocation().f()) {
            case "fsync" -> sync(operation, file, (Long) arguments.get(0), false);
            case "close" -> sync(operation, file, (Long) arguments.get(0), true);
            case "pread" -> {
                goesByLatestCommand(operation);
                names.withRing(operation, () -> read(operation, file, arguments));
            }
            case "pwrite" -> {
                file.write(number(arguments, 1), number(arguments, 2), number(arguments, 3));
                complete(operation);
            }
            default -> {
                file.layout().truncate(number(arguments, 1));
                complete(operation);
            }
        }
    }

    private static long number(List<?> arguments, int index) {
        return (Long) arguments.get(index);
    }

    private void goesByLatestCommand(Pending operation) {
        Object name = names.latestCommand();
        if (name != null) {
            operation.completion().goesBy(name);
        }
    }

    private void complete(Pending operation) {
        goesByLatestCommand(operation);
        operation.completion().ok(null);
    }

    private void read(Pending operation, OpenFile file, List<?> arguments) {
        long from = number(arguments, 1);
        List<Extent> extents = file.layout().range(from, from + number(arguments, 2));
        reader.read(
                operation,
                extents,
                file.unsynced(),
                () -> read(operation, file, arguments),
                parts -> operation.completion().ok(Part.toValue(parts)));
    }

    private void sync(Pending operation, OpenFile file, Long token, boolean closes) {
        Completion completion = operation.completion();
        Completion dropping = new Completion() {
            @Override
            public void goesBy(Object name) {
                completion.goesBy(name);
            }

            @Override
            public void ok(@Nullable Object answer) {
                if (closes || answer != null) {
                    files.remove(token);
                }
                if (answer == null) {
                    host.note(closes ? "file-closed" : "file-synced");
                }
                completion.ok(answer);
            }

            @Override
            public void fail(String why) {
                files.remove(token);
                completion.fail(why);
            }

            @Override
            public void info(String why) {
                files.remove(token);
                completion.info(why);
            }
        };
        Invocation invocation = operation.invocation();
        writer.write(new Pending(invocation, operation.deadline(), dropping), file.new Sync(closes));
    }
}
