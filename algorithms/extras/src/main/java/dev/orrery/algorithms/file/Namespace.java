package dev.orrery.algorithms.file;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.file.DirectoryTrees.Node;
import dev.orrery.algorithms.file.tree.FileError;
import dev.orrery.algorithms.statemachine.StateMachine;
import dev.orrery.sim.check.BundledInvariant.Flaw;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of the metadata servers: for each key a tree of names, the blocks of each file, and the block servers. A directory is a table
 * from names to nodes, so a rename moves one entry, however much is below it.
 *
 * <p>A refused operation is answered with the name of a {@link FileError}. All commands but those of clients' operations are internal:
 *
 * <table>
 * <caption>Commands</caption>
 * <tr><th>f<th>argument<th>answer
 * <tr><td>create, mkdir, rmdir, unlink<td>path<td>null
 * <tr><td>rename<td>[from, to]<td>null
 * <tr><td>append<td>[path, writer, first, count, bytes, epoch]: an extent that is stored on servers of that view<td>the epoch, {@link #RETRY}
 * <tr><td>read<td>path<td>[epoch, and the {@linkplain Extent#addTo extents}]
 * <tr><td>open<td>path<td>[epoch, file, token, and the extents]: the client with this token may write to the file
 * <tr><td>sync<td>[file, token, epoch, whether to close it, and the extents]: new contents, stored on servers of that view<td>the epoch, {@link
 *     #RETRY}
 * <tr><td>list<td>path<td>the names, in order
 * <tr><td>view<td>none<td>the view
 * <tr><td>join, leave, expel<td>a server<td>null
 * <tr><td>revoke<td>[file, token] of a silent client<td>null
 * <tr><td>used<td>identifiers of blocks<td>[number of blocks looked up, and the identifiers of those that a file has]
 * <tr><td>release<td>identifiers of blocks<td>the identifiers of those that no file has, and none ever will
 * </table>
 */
public final class Namespace implements StateMachine {
    /** The answer to an append whose blocks may be gone, so that the client has to store them again, under new identifiers. */
    static final String RETRY = "retry";

    /** The maximum number of blocks that one command looks up. */
    static final int PAGE = 32;

    private final int leastMembers;
    private final FileRules rules;
    private final UsedBlocks used = new UsedBlocks();
    private final Writers writers;
    private final DirectoryTrees trees;
    /** The servers that the operator has removed. If they return after an expulsion, they only hand over their blocks. */
    private final Set<NodeId> retired = new TreeSet<>();

    private View view;

    /** @param leastMembers the minimum number of block servers; fewer could not store all copies */
    Namespace(List<NodeId> blockServers, int leastMembers, FileRules rules) {
        this.view = View.initial(blockServers);
        this.leastMembers = leastMembers;
        this.rules = rules;
        this.trees = new DirectoryTrees(rules, used);
        this.writers = new Writers(rules);
    }

    @Override
    public boolean isReadOnly(String f) {
        return isRead(f);
    }

    /** Returns whether a command never changes the state. */
    static boolean isRead(String f) {
        return switch (f) {
            case "read", "list", "view", "used" -> true;
            default -> false;
        };
    }

    @Override
    public @Nullable Object apply(String f, @Nullable Object key, @Nullable Object value) {
        List<?> parts = value instanceof List<?> list ? list : List.of();
        Object result = switch (f) {
            case "view" -> view.toValue();
            case "join" -> join(View.server(parts));
            case "leave" -> leave(View.server(parts), true);
            case "expel" -> leave(View.server(parts), false);
            case "used" -> used(BlockId.of(parts));
            case "release" -> release(BlockId.of(parts));
            case "create" -> trees.create(key, value, false);
            case "mkdir" -> trees.create(key, value, true);
            case "rmdir" -> trees.rmdir(key, value);
            case "unlink" -> trees.unlink(key, value);
            case "rename" -> trees.rename(key, parts.get(0), parts.get(1));
            case "append" -> append(trees.file(key, parts.get(0)), parts);
            case "read" -> read(trees.file(key, value));
            case "open" -> open(trees.file(key, value));
            case "sync" -> sync(parts);
            case "revoke" -> revoke((Long) parts.get(0), (Long) parts.get(1));
            case "list" -> trees.list(key, value);
            default -> null;
        };
        return result instanceof FileError error ? error.text() : result;
    }

    /** @param found the file, or an error */
    private Object append(Object found, List<?> parts) {
        if (!(found instanceof Node file)) {
            return found;
        }
        if (writers.isOpen(file.id())) {
            return FileError.EBUSY;
        }
        Extent extent = new Extent((Long) parts.get(1), (Long) parts.get(2), (Long) parts.get(3), (Long) parts.get(4));
        boolean mayBeIncomplete =
                (Long) parts.get(5) < view.lastDeparture() || used.isSettled(extent.writer(), extent.first());
        if (mayBeIncomplete) {
            return RETRY;
        }
        file.extents().add(extent);
        used.add(extent);
        return view.epoch();
    }

    /** @param found the file, or an error */
    private Object read(Object found) {
        if (!(found instanceof Node file)) {
            return found;
        }
        List<Object> answer = new ArrayList<>(1 + 4 * file.extents().size());
        answer.add(view.epoch());
        file.extents().forEach(extent -> extent.addTo(answer));
        return answer;
    }

    /** @param found the file, or an error */
    private Object open(Object found) {
        if (!(found instanceof Node file)) {
            return found;
        }
        if (writers.isOpen(file.id())) {
            return FileError.EBUSY;
        }
        List<Object> answer = new ArrayList<>(List.of(view.epoch(), file.id(), writers.open(file.id())));
        file.extents().forEach(extent -> extent.addTo(answer));
        return answer;
    }

    /** Replaces the contents of a file by those that its writer has. */
    private Object sync(List<?> parts) {
        long id = (Long) parts.get(0);
        Node file = trees.node(id);
        if (file == null) {
            writers.remove(id);
            return FileError.ESTALE;
        }
        if (!writers.mayWrite(id, (Long) parts.get(1))) {
            return FileError.ESTALE;
        }
        List<Extent> extents = Extent.listOf(parts, 4);
        if ((Long) parts.get(2) < view.lastDeparture() || extents.stream().anyMatch(this::mayBeReleased)) {
            return RETRY;
        }
        boolean closes = Boolean.TRUE.equals(parts.get(3));
        if (!closes && !rules.syncsLength()) {
            extents.add(Extent.hole(Math.min(0, length(file.extents()) - length(extents))));
        }
        trees.replace(file, extents);
        if (closes) {
            writers.close(id);
        }
        return view.epoch();
    }

    private static long length(List<Extent> extents) {
        return extents.stream().mapToLong(Extent::bytes).sum();
    }

    /** Returns whether no file has the blocks of an extent, and none may get them any more. */
    private boolean mayBeReleased(Extent extent) {
        return !extent.isHole()
                && used.isSettled(extent.writer(), extent.first())
                && !used.contains(new BlockId(extent.writer(), extent.first()));
    }

    private @Nullable Object revoke(long file, long token) {
        if (trees.node(file) == null) {
            writers.remove(file);
        } else {
            writers.revoke(file, token);
        }
        return null;
    }

    /** Returns the tokens of the clients that may write to files, by file. */
    Map<Long, Long> writers() {
        return writers.tokens();
    }

    private @Nullable Object join(NodeId server) {
        if (!view.has(server)) {
            view = retired.contains(server) ? view.without(server, true) : view.with(server);
        }
        return null;
    }

    private @Nullable Object leave(NodeId server, boolean isRunning) {
        if (view.has(server) ? canSpare(server) : view.leaving().contains(server) != isRunning) {
            view = view.without(server, isRunning);
            retired.addAll(view.leaving());
        }
        return null;
    }

    private Object used(List<BlockId> ids) {
        List<BlockId> page = ids.subList(0, Math.min(PAGE, ids.size()));
        List<Object> answer = new ArrayList<>(List.of((long) page.size()));
        answer.addAll(BlockId.toValue(page.stream().filter(used::contains).toList()));
        return answer;
    }

    private Object release(List<BlockId> ids) {
        List<BlockId> unused = ids.stream().filter(id -> !used.contains(id)).toList();
        unused.forEach(id -> used.settle(id.writer(), id.number()));
        return BlockId.toValue(unused);
    }

    /** Returns whether the operator has removed a server. A server that was only expelled may join again. */
    boolean isRetired(NodeId server) {
        return retired.contains(server);
    }

    /** Returns whether enough members remain without a server. */
    boolean canSpare(NodeId server) {
        return !view.has(server) || view.members().size() > leastMembers;
    }

    /** Returns the present block servers. */
    public View view() {
        return view;
    }

    /** Returns whether a file has a block. */
    public boolean uses(BlockId id) {
        return used.contains(id);
    }

    /** Returns the number of files and directories, without the roots. */
    public int size() {
        return trees.size();
    }

    /** Visits all files that have a name, with their paths, such as {@code 3:/a/b} for a path of the tree with the key 3, and their blocks. */
    public void forEachFile(BiConsumer<String, List<Extent>> visitor) {
        trees.forEach((path, node) -> {
            if (!node.isDirectory()) {
                visitor.accept(path, node.extents());
            }
        });
    }

    /** Returns what is wrong with the shape of the trees: a name that leads to nothing, or a node without exactly one name; null if nothing is. */
    public @Nullable Flaw flaw() {
        return trees.flaw();
    }

    @Override
    public byte[] snapshot() {
        ByteWriter out = new ByteWriter();
        out.putValue(view.toValue());
        out.putValue(View.toValue(List.copyOf(retired)));
        trees.write(out);
        used.writeSettled(out);
        writers.write(out);
        return out.toByteArray();
    }

    @Override
    public void restore(byte[] snapshot) {
        used.clear();
        ByteReader.readAll(snapshot, in -> {
            view = View.of(in.getValue() instanceof List<?> list ? list : List.of());
            retired.clear();
            retired.addAll(View.servers(in.getValue() instanceof List<?> list ? list : List.of()));
            trees.read(in);
            used.readSettled(in);
            writers.read(in);
        });
    }
}
