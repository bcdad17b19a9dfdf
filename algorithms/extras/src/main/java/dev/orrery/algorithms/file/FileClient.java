package dev.orrery.algorithms.file;

import dev.orrery.algorithms.file.BlockWriter.Change;
import dev.orrery.algorithms.file.MetadataClient.Pending;
import dev.orrery.algorithms.file.tree.Part;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client of the file system. Operations on names are commands to the metadata servers. An append first stores its blocks, and becomes visible with
 * a command. A read asks for the blocks of the file and fetches them. If one is missing everywhere, it asks again, since the file may have been
 * removed in the meantime. {@link OpenFiles} has the operations on open files.
 */
public final class FileClient implements Client {
    /** The maximum number of blocks of one operation. */
    private static final long MAX_BLOCKS = 4096;

    private final Host host;
    private final FileOptions options;
    private final FileRules rules;
    private final MetadataClient names;
    private final BlockNumbers numbers;
    private final BlockWriter writer;
    private final BlockReader reader;
    private final OpenFiles openFiles;

    /** @param rings returns the ring of a view */
    public FileClient(
            Host host,
            List<NodeId> metadataServers,
            long retryNanos,
            FileOptions options,
            FileRules rules,
            Function<View, BlockRing> rings) {
        this.host = host;
        this.options = options;
        this.rules = rules;
        names = new MetadataClient(host, metadataServers, retryNanos, options, rules, rings);
        numbers = new BlockNumbers(host.random().next(), options.blockBytes());
        writer = new BlockWriter(host, names, options);
        reader = new BlockReader(host, names, options);
        openFiles = new OpenFiles(host, metadataServers, options, rules, names, numbers);
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
        Pending operation = new Pending(invocation, host.clock().monotonic() + timeoutNanos, completion);
        Object value = invocation.value();
        List<?> parts = value instanceof List<?> list ? list : Collections.singletonList(value);
        switch (invocation.f()) {
            case "append" -> append(operation, parts);
            case "read" -> names.withRing(operation, () -> readAll(operation));
            case "rename" -> {
                if (parts.size() == 2) {
                    names.ask(operation, invocation.f(), value, answer -> renamed(operation, answer));
                } else {
                    completion.fail("rename needs [from to]");
                }
            }
            case "open" -> {
                if (value instanceof String) {
                    openFiles.open(operation);
                } else {
                    completion.fail("open needs a path");
                }
            }
            case "fsync", "close" -> openFiles.invoke(operation, parts);
            case "truncate" -> {
                if (parts.size() == 2 && areNumbers(parts, 1)) {
                    openFiles.invoke(operation, parts);
                } else {
                    completion.fail("truncate needs [descriptor length]");
                }
            }
            case "pread" -> {
                if (parts.size() != 3 || !areNumbers(parts, 1)) {
                    completion.fail("pread needs [path offset bytes], or a descriptor in place of the path");
                } else if (parts.get(0) instanceof String) {
                    names.withRing(operation, () -> readPart(operation, parts));
                } else {
                    openFiles.invoke(operation, parts);
                }
            }
            case "pwrite" -> {
                if (parts.size() != 4 || !areNumbers(parts, 1)) {
                    completion.fail("pwrite needs [descriptor offset piece bytes]");
                } else if (hasRightSize(operation, (Long) parts.get(3))) {
                    openFiles.invoke(operation, parts);
                }
            }
            default ->
                names.ask(operation, invocation.f(), value, answer -> completion.ok(MetadataClient.result(answer)));
        }
    }

    /** Returns whether all elements from an index on are numbers, and none is negative. */
    private static boolean areNumbers(List<?> parts, int from) {
        return parts.stream().skip(from).allMatch(each -> each instanceof Long number && number >= 0);
    }

    private void renamed(Pending operation, @Nullable Object answer) {
        if (answer != null || rules.renamesInOneStep()) {
            operation.completion().ok(MetadataClient.result(answer));
        } else {
            names.ask(
                    operation,
                    "rename",
                    operation.invocation().value(),
                    second -> operation.completion().ok(null));
        }
    }

    private boolean hasRightSize(Pending operation, long size) {
        boolean isRight = size >= 1 && size / options.blockBytes() < MAX_BLOCKS;
        if (!isRight) {
            long most = MAX_BLOCKS * options.blockBytes();
            operation.completion().fail("the number of bytes must be from 1 to " + most + ", not " + size);
        }
        return isRight;
    }

    private void append(Pending operation, List<?> parts) {
        if (parts.size() < 2 || !(parts.get(0) instanceof String path) || !(parts.get(1) instanceof Long piece)) {
            operation
                    .completion()
                    .fail("append needs [path piece bytes], with whole numbers for the piece and its size");
            return;
        }
        long size = parts.size() > 2 && parts.get(2) instanceof Long bytes ? bytes : 1;
        if (hasRightSize(operation, size)) {
            writer.write(operation, new Append(path, piece, size));
        }
    }

    /** The blocks of an append. */
    private final class Append implements Change {
        private final String path;
        private final long piece;
        private final long size;
        private List<Block> blocks = List.of();

        Append(String path, long piece, long size) {
            this.path = path;
            this.piece = piece;
            this.size = size;
        }

        @Override
        public List<Block> blocks() {
            blocks = numbers.blocks(piece, size);
            return blocks;
        }

        @Override
        public String f() {
            return "append";
        }

        @Override
        public List<Object> command(long epoch) {
            Extent extent = numbers.extent(blocks);
            return List.of(path, extent.writer(), extent.first(), extent.count(), size, epoch);
        }
    }

    @Override
    public void receive(NodeId from, Message message) {
        names.receive(from, message);
    }

    @Override
    public void refused(NodeId to, Message message) {
        names.refused(to, message);
    }

    /** Reads a whole file. */
    private void readAll(Pending operation) {
        names.askForFile(operation, "read", operation.invocation().value(), list -> {
            List<Extent> extents = Extent.listOf(list, 1);
            if (extents.stream().anyMatch(Extent::isHole)) {
                extents = new Layout(extents, options.blockBytes(), rules).extents();
            }
            reader.read(
                    operation,
                    extents,
                    Collections.emptyMap(),
                    () -> readAll(operation),
                    parts -> operation.completion().ok(Part.pieces(parts)));
        });
    }

    /** Reads some bytes of a file that is not open. */
    private void readPart(Pending operation, List<?> parts) {
        names.askForFile(operation, "read", parts.get(0), list -> {
            long from = (Long) parts.get(1);
            List<Extent> extents = new Layout(Extent.listOf(list, 1), options.blockBytes(), rules)
                    .range(from, from + (Long) parts.get(2));
            reader.read(
                    operation,
                    extents,
                    Collections.emptyMap(),
                    () -> readPart(operation, parts),
                    found -> operation.completion().ok(Part.toValue(found)));
        });
    }
}
