package dev.orrery.algorithms.file;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.file.tree.FileError;
import dev.orrery.algorithms.file.tree.FilePath;
import dev.orrery.sim.check.BundledInvariant.Flaw;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The names of all files, one tree for each key. A directory is a table from names to nodes. Each operation returns null, or why it is refused. */
final class DirectoryTrees {
    private static final long NO_DIRECTORY = 0;

    private final FileRules rules;
    private final UsedBlocks used;
    private final Map<Long, Node> nodes = new LinkedHashMap<>();
    private final Map<@Nullable Object, Long> roots = new LinkedHashMap<>();
    private long lastNode;

    /** @param used told of the blocks of removed files */
    DirectoryTrees(FileRules rules, UsedBlocks used) {
        this.rules = rules;
        this.used = used;
    }

    /** A file or a directory. */
    static final class Node {
        private final long id;
        private final boolean isDirectory;
        /** The directory above; for a root, the root itself. */
        private long parent;

        private final SortedMap<String, Long> entries = new TreeMap<>();
        private List<Extent> extents = new ArrayList<>();

        private Node(long id, boolean isDirectory, long parent) {
            this.id = id;
            this.isDirectory = isDirectory;
            this.parent = parent == NO_DIRECTORY ? id : parent;
        }

        /** Returns the number, which no other file or directory ever has. */
        long id() {
            return id;
        }

        /** Returns whether it is a directory, and not a file. */
        boolean isDirectory() {
            return isDirectory;
        }

        /** Returns the blocks of a file, in order. */
        List<Extent> extents() {
            return extents;
        }
    }

    /** The directory and the last name of a path, and the node with this name; or the reason why there is no such place. */
    private record Place(
            Node directory,
            FilePath path,
            @Nullable Node node,
            @Nullable FileError error) {
        /** Returns the error of a path that must lead to something. */
        @Nullable
        FileError missing() {
            if (error != null) {
                return error;
            }
            if (node == null) {
                return FilePath.isTooLong(path.last()) ? FileError.ENAMETOOLONG : FileError.ENOENT;
            }
            return path.endsWithSlash() && !node.isDirectory ? FileError.ENOTDIR : null;
        }

        /** Returns the error of a path that must be free. */
        @Nullable
        FileError taken() {
            if (error != null) {
                return error;
            }
            if (node == null && FilePath.isTooLong(path.last())) {
                return FileError.ENAMETOOLONG;
            }
            return node == null ? null : FileError.EEXIST;
        }
    }

    private Place locate(@Nullable Object key, @Nullable Object value) {
        String text = value instanceof String string ? string : "";
        FilePath path = FilePath.of(text);
        Node directory = root(key);
        FileError error = FilePath.error(text);
        for (String name : path.directories()) {
            if (error == null) {
                Node next = step(directory, name);
                if (next == null) {
                    error = FilePath.isTooLong(name) ? FileError.ENAMETOOLONG : FileError.ENOENT;
                } else if (!next.isDirectory) {
                    error = FileError.ENOTDIR;
                } else {
                    directory = next;
                }
            }
        }
        return new Place(directory, path, error == null ? step(directory, path.last()) : null, error);
    }

    /** Returns the root of a tree. One that nothing was written to does not exist yet, and is empty. */
    private Node root(@Nullable Object key) {
        Long id = roots.get(key);
        Node root = id == null ? null : nodes.get(id);
        return root == null ? new Node(NO_DIRECTORY, true, NO_DIRECTORY) : root;
    }

    private @Nullable Node step(Node directory, String name) {
        if (name.isEmpty() || name.equals(".")) {
            return directory;
        }
        Long id = name.equals("..") ? (Long) directory.parent : directory.entries.get(name);
        return id == null ? null : id == directory.id ? directory : nodes.get(id);
    }

    /** Creates an empty file or directory. */
    @Nullable
    FileError create(@Nullable Object key, @Nullable Object path, boolean isDirectory) {
        if (!roots.containsKey(key)) {
            roots.put(key, ++lastNode);
            nodes.put(lastNode, new Node(lastNode, true, NO_DIRECTORY));
        }
        Place place = locate(key, path);
        boolean isFileWithSlash =
                !isDirectory && place.path.endsWithSlash() && place.path.namesEntry() && place.error == null;
        FileError error = isFileWithSlash ? FileError.EISDIR : place.taken();
        if (error == null) {
            put(place, new Node(++lastNode, isDirectory, place.directory.id));
        }
        return error;
    }

    private void put(Place place, Node node) {
        nodes.put(node.id, node);
        node.parent = place.directory.id;
        place.directory.entries.put(place.path.last(), node.id);
    }

    @Nullable
    FileError rmdir(@Nullable Object key, @Nullable Object path) {
        Place place = locate(key, path);
        if (place.error == null && !place.path.namesEntry()) {
            return switch (place.path.last()) {
                case "" -> FileError.EBUSY;
                case "." -> FileError.EINVAL;
                default -> FileError.ENOTEMPTY;
            };
        }
        FileError error = place.missing();
        if (error != null || place.node == null) {
            return error;
        }
        if (!place.node.isDirectory) {
            return FileError.ENOTDIR;
        }
        if (!place.node.entries.isEmpty()) {
            return FileError.ENOTEMPTY;
        }
        remove(place, place.node);
        return null;
    }

    @Nullable
    FileError unlink(@Nullable Object key, @Nullable Object path) {
        Place place = locate(key, path);
        FileError error = place.missing();
        if (error != null || place.node == null) {
            return error;
        }
        if (place.node.isDirectory) {
            return FileError.EISDIR;
        }
        remove(place, place.node);
        return null;
    }

    private void remove(Place place, Node node) {
        place.directory.entries.remove(place.path.last());
        delete(node);
    }

    private void delete(Node node) {
        nodes.remove(node.id);
        releaseBlocks(node);
    }

    private void releaseBlocks(Node file) {
        if (rules.releasesBlocks()) {
            file.extents.forEach(used::remove);
        }
    }

    /** Returns a file or directory; null if it was removed. */
    @Nullable
    Node node(long id) {
        return nodes.get(id);
    }

    /** Replaces the contents of a file. Blocks that it had and does not need any more become unused. */
    void replace(Node file, List<Extent> extents) {
        releaseBlocks(file);
        file.extents = extents;
        extents.forEach(used::add);
    }

    /** Moves one entry from a directory to another, however much is below it. */
    @Nullable
    FileError rename(@Nullable Object key, @Nullable Object oldPath, @Nullable Object newPath) {
        Place from = locate(key, oldPath);
        Place to = locate(key, newPath);
        FileError error = from.error != null ? from.error : to.error;
        if (error != null) {
            return error;
        }
        if (!from.path.namesEntry() || !to.path.namesEntry()) {
            return FileError.EBUSY;
        }
        Node moved = from.node;
        if (moved == null) {
            return from.missing();
        }
        if (to.node == null && FilePath.isTooLong(to.path.last())) {
            return FileError.ENAMETOOLONG;
        }
        if (!moved.isDirectory && (from.path.endsWithSlash() || to.path.endsWithSlash())) {
            return FileError.ENOTDIR;
        }
        if (isAtOrAbove(moved, to.directory) && !rules.movesBelowItself()) {
            return FileError.EINVAL;
        }
        Node replaced = to.node;
        if (replaced != null && isAtOrAbove(replaced, from.directory)) {
            return FileError.ENOTEMPTY;
        }
        if (replaced == moved) {
            boolean isSameName =
                    from.directory == to.directory && from.path.last().equals(to.path.last());
            if (!isSameName && !rules.renamesInOneStep()) {
                from.directory.entries.remove(from.path.last());
            }
            return null;
        }
        if (replaced != null) {
            if (moved.isDirectory != replaced.isDirectory) {
                return moved.isDirectory ? FileError.ENOTDIR : FileError.EISDIR;
            }
            if (!replaced.entries.isEmpty()) {
                return FileError.ENOTEMPTY;
            }
            delete(replaced);
        }
        if (rules.renamesInOneStep()) {
            from.directory.entries.remove(from.path.last());
        }
        put(to, moved);
        return null;
    }

    private boolean isAtOrAbove(Node node, Node directory) {
        Node at = directory;
        while (at != node) {
            Node above = nodes.get(at.parent);
            if (above == null || above == at) {
                return false;
            }
            at = above;
        }
        return true;
    }

    /** Returns a file, or an error. */
    Object file(@Nullable Object key, @Nullable Object path) {
        Place place = locate(key, path);
        FileError error = place.missing();
        if (error != null || place.node == null) {
            return error == null ? FileError.ENOENT : error;
        }
        return place.node.isDirectory ? FileError.EISDIR : place.node;
    }

    /** Returns the names in a directory, or an error. */
    Object list(@Nullable Object key, @Nullable Object path) {
        Place place = locate(key, path);
        FileError error = place.missing();
        if (error != null || place.node == null) {
            return error == null ? FileError.ENOENT : error;
        }
        return place.node.isDirectory ? List.copyOf(place.node.entries.keySet()) : FileError.ENOTDIR;
    }

    /** Returns the number of files and directories, without the roots. */
    int size() {
        return nodes.size() - roots.size();
    }

    /** Visits all files and directories that have a name, with their paths, such as {@code 3:/a/b} for a path of the tree with the key 3. */
    void forEach(BiConsumer<String, Node> visitor) {
        roots.forEach((key, root) -> visit((key == null ? "" : key + ":"), nodes.get(root), visitor));
    }

    private void visit(String path, @Nullable Node directory, BiConsumer<String, Node> visitor) {
        if (directory != null) {
            directory.entries.forEach((name, id) -> {
                Node node = nodes.get(id);
                if (node != null) {
                    visitor.accept(path + "/" + name, node);
                    visit(path + "/" + name, node, visitor);
                }
            });
        }
    }

    /** Returns what is wrong with the shape of the trees: a name that leads to nothing, or a node without exactly one name; null if nothing is. */
    @Nullable
    Flaw flaw() {
        Map<Long, String> names = new TreeMap<>();
        for (Node directory : nodes.values()) {
            for (Map.Entry<String, Long> entry : directory.entries.entrySet()) {
                if (!nodes.containsKey(entry.getValue())) {
                    return new Flaw("dangling-entry", "the entry " + entry.getKey() + " points to nothing");
                }
                String other = names.put(entry.getValue(), entry.getKey());
                if (other != null) {
                    return new Flaw(
                            "shared-entry",
                            "the entries " + other + " and " + entry.getKey() + " point to the same file or directory");
                }
            }
        }
        int[] reached = {0};
        forEach((path, node) -> reached[0]++);
        return reached[0] == size()
                ? null
                : new Flaw(
                        "unreachable-entry",
                        (size() - reached[0]) + " files and directories cannot be reached from the root"
                                + (names.size() == size() ? " because a directory is its own ancestor" : ""));
    }

    void write(ByteWriter out) {
        out.putLong(lastNode);
        out.putMap(roots, out::putValue, out::putLong);
        out.putList(nodes.values(), node -> write(node, out));
    }

    private static void write(Node node, ByteWriter out) {
        out.putLong(node.id);
        out.putByte((byte) (node.isDirectory ? 1 : 0));
        out.putLong(node.parent);
        out.putMap(node.entries, out::putString, out::putLong);
        out.putList(node.extents, extent -> extent.write(out));
    }

    /** Replaces all trees by those that {@link #write} wrote. */
    void read(ByteReader in) {
        nodes.clear();
        roots.clear();
        lastNode = in.getLong();
        in.forEach(() -> roots.put(in.getValue(), in.getLong()));
        for (int left = in.getInt(); left > 0; left--) {
            Node node = readNode(in);
            nodes.put(node.id, node);
            node.extents.forEach(used::add);
        }
    }

    private static Node readNode(ByteReader in) {
        Node node = new Node(in.getLong(), in.getByte() == 1, in.getLong());
        in.forEach(() -> node.entries.put(in.getString(), in.getLong()));
        in.forEach(() -> node.extents.add(Extent.read(in)));
        return node;
    }
}
