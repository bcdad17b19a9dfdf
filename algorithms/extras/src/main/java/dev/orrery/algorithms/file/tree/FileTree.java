package dev.orrery.algorithms.file.tree;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An immutable tree of directories and files. Each operation returns the tree after it, which shares all unchanged parts, and the answer that Linux
 * would give.
 */
public final class FileTree {
    /** The tree that has only its root. */
    public static final FileTree EMPTY = new FileTree(new Directory(Collections.emptySortedMap()), List.of());

    private final Directory root;
    /** The files that were removed and are still open. */
    private final List<TreeFile> nameless;

    private FileTree(Directory root, List<TreeFile> nameless) {
        this.root = root;
        this.nameless = nameless;
    }

    /** A file or a directory. */
    sealed interface Node permits TreeFile, Directory {}

    /** A directory, with the hash code of its entries: a search compares many trees that share most directories. */
    record Directory(int hash, SortedMap<String, Node> entries) implements Node {
        Directory(SortedMap<String, Node> entries) {
            this(entries.hashCode(), entries);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Directory that && hash == that.hash && entries.equals(that.entries);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /**
     * The result of an operation.
     *
     * @param tree the tree after it; the same one if nothing has changed
     * @param answer null for a change that was made, a {@link FileError} for a refused operation, the {@link Contents} for a read, and a {@link
     *     List} of names for a list
     */
    public record Result(FileTree tree, @Nullable Object answer) {}

    /** A resolved path: the names from the root on, without {@code .} and {@code ..}; or the reason why there is none. */
    private record Place(List<String> names, @Nullable FileError error) {
        static Place refused(FileError error) {
            return new Place(List.of(), error);
        }

        List<String> child(String name) {
            List<String> longer = new ArrayList<>(names);
            longer.add(name);
            return longer;
        }
    }

    /** Creates an empty file, unless anything has this path: {@code open} with {@code O_CREAT | O_EXCL}. */
    public Result create(String text) {
        FilePath path = FilePath.of(text);
        Place parent = parent(text, path);
        FileError error = parent.error != null
                ? parent.error
                : path.endsWithSlash() && path.namesEntry() ? FileError.EISDIR : obstacle(parent, path);
        return error != null ? refused(error) : put(parent.child(path.last()), TreeFile.EMPTY);
    }

    /** Creates a directory, unless anything has this path. */
    public Result mkdir(String text) {
        FilePath path = FilePath.of(text);
        Place parent = parent(text, path);
        FileError error = parent.error != null ? parent.error : obstacle(parent, path);
        return error != null
                ? refused(error)
                : put(parent.child(path.last()), new Directory(Collections.emptySortedMap()));
    }

    /** Returns the reason why a new entry cannot have this path; null if it can. */
    private @Nullable FileError obstacle(Place parent, FilePath path) {
        if (!path.namesEntry()) {
            return FileError.EEXIST;
        }
        if (FilePath.isTooLong(path.last())) {
            return FileError.ENAMETOOLONG;
        }
        return node(parent.child(path.last())) == null ? null : FileError.EEXIST;
    }

    /** Removes an empty directory. */
    public Result rmdir(String text) {
        FilePath path = FilePath.of(text);
        Place parent = parent(text, path);
        if (parent.error != null) {
            return refused(parent.error);
        }
        if (!path.namesEntry()) {
            return refused(
                    path.last().isEmpty()
                            ? FileError.EBUSY
                            : path.last().equals(".") ? FileError.EINVAL : FileError.ENOTEMPTY);
        }
        Place place = entry(parent, path);
        if (place.error != null) {
            return refused(place.error);
        }
        if (!(node(place.names) instanceof Directory directory)) {
            return refused(FileError.ENOTDIR);
        }
        return directory.entries.isEmpty() ? remove(place.names) : refused(FileError.ENOTEMPTY);
    }

    /** Removes a file. */
    public Result unlink(String text) {
        FilePath path = FilePath.of(text);
        Place parent = parent(text, path);
        if (parent.error != null) {
            return refused(parent.error);
        }
        if (!path.namesEntry()) {
            return refused(FileError.EISDIR);
        }
        Place place = entry(parent, path);
        if (place.error != null) {
            return refused(place.error);
        }
        if (node(place.names) instanceof Directory) {
            return refused(FileError.EISDIR);
        }
        return path.endsWithSlash()
                ? refused(FileError.ENOTDIR)
                : new Result(keepOpen(place.names).remove(place.names).tree, null);
    }

    /** Moves a file or directory to another path, and replaces a file, or an empty directory, that has this path. */
    public Result rename(String from, String to) {
        FilePath source = FilePath.of(from);
        FilePath target = FilePath.of(to);
        Place oldParent = parent(from, source);
        Place newParent = oldParent.error != null ? oldParent : parent(to, target);
        if (newParent.error != null) {
            return refused(newParent.error);
        }
        if (!source.namesEntry() || !target.namesEntry()) {
            return refused(FileError.EBUSY);
        }
        Place moved = entry(oldParent, source);
        if (moved.error != null) {
            return refused(moved.error);
        }
        if (FilePath.isTooLong(target.last())) {
            return refused(FileError.ENAMETOOLONG);
        }
        Node node = node(moved.names);
        List<String> names = newParent.child(target.last());
        FileError error = obstacle(node, moved.names, names, source.endsWithSlash() || target.endsWithSlash());
        if (error != null) {
            return refused(error);
        }
        if (node == null || moved.names.equals(names)) {
            return new Result(this, null);
        }
        return new Result(keepOpen(names).remove(moved.names).tree.put(names, node).tree, null);
    }

    /** Returns the reason why a node cannot be moved to a path; null if it can. */
    private @Nullable FileError obstacle(
            @Nullable Node moved, List<String> from, List<String> to, boolean endsWithSlash) {
        boolean isDirectory = moved instanceof Directory;
        if (!isDirectory && endsWithSlash) {
            return FileError.ENOTDIR;
        }
        if (isBelow(to, from)) {
            return FileError.EINVAL;
        }
        if (isBelow(from, to)) {
            return FileError.ENOTEMPTY;
        }
        Node replaced = node(to);
        if (replaced == null || from.equals(to)) {
            return null;
        }
        if (isDirectory) {
            return !(replaced instanceof Directory directory)
                    ? FileError.ENOTDIR
                    : directory.entries.isEmpty() ? null : FileError.ENOTEMPTY;
        }
        return replaced instanceof Directory ? FileError.EISDIR : null;
    }

    private static boolean isBelow(List<String> names, List<String> others) {
        return names.size() > others.size() && names.subList(0, others.size()).equals(others);
    }

    /** Keeps a file that is about to lose its name if it is open. */
    private FileTree keepOpen(List<String> names) {
        if (node(names) instanceof TreeFile file && file.outlivesName()) {
            List<TreeFile> more = new ArrayList<>(nameless);
            more.add(file);
            return new FileTree(root, more);
        }
        return this;
    }

    /** Appends a piece of one byte to a file: {@code open} with {@code O_APPEND}, and {@code write}. */
    public Result append(String path, @Nullable Object piece) {
        return change(path, file -> file.with(file.contents().append(piece, 1)));
    }

    /** Reads a whole file. */
    public Result read(String path) {
        Object found = find(path);
        return new Result(this, found instanceof TreeFile file ? file.contents() : found);
    }

    /** Returns a file, given by its path or an open descriptor; a {@link FileError} if there is none. */
    Object find(@Nullable Object target) {
        if (!(target instanceof String path)) {
            List<String> names = namesOf(target, root);
            return names != null
                    ? Objects.requireNonNull(node(names))
                    : nameless.stream()
                            .filter(file -> file.descriptors().contains(target))
                            .findFirst()
                            .<Object>map(file -> file)
                            .orElse(FileError.EBADF);
        }
        Place place = resolve(path);
        if (place.error != null) {
            return place.error;
        }
        return node(place.names) instanceof TreeFile file ? file : FileError.EISDIR;
    }

    /** Changes a file, given by its path or an open descriptor. */
    Result change(@Nullable Object target, UnaryOperator<TreeFile> change) {
        Place place = target instanceof String path ? resolve(path) : null;
        if (place != null && place.error != null) {
            return refused(place.error);
        }
        List<String> names = place == null ? namesOf(target, root) : place.names;
        if (names != null) {
            return node(names) instanceof TreeFile file ? put(names, change.apply(file)) : refused(FileError.EISDIR);
        }
        if (!(find(target) instanceof TreeFile file)) {
            return refused(FileError.EBADF);
        }
        TreeFile changed = change.apply(file);
        List<TreeFile> others = new ArrayList<>(nameless);
        others.remove(file);
        if (changed.outlivesName()) {
            others.add(changed);
        }
        return new Result(new FileTree(root, others), null);
    }

    /** Returns the path of the file with an open descriptor; null if no file with a name has it. */
    private static @Nullable List<String> namesOf(@Nullable Object descriptor, Node node) {
        if (!(node instanceof Directory directory)) {
            return ((TreeFile) node).descriptors().contains(descriptor) ? new ArrayList<>() : null;
        }
        for (Map.Entry<String, Node> entry : directory.entries.entrySet()) {
            List<String> names = namesOf(descriptor, entry.getValue());
            if (names != null) {
                names.add(0, entry.getKey());
                return names;
            }
        }
        return null;
    }

    /** Lists the names in a directory, in order. */
    public Result list(String path) {
        Place place = resolve(path);
        if (place.error != null) {
            return refused(place.error);
        }
        return node(place.names) instanceof Directory directory
                ? new Result(this, List.copyOf(directory.entries.keySet()))
                : refused(FileError.ENOTDIR);
    }

    private Result refused(FileError error) {
        return new Result(this, error);
    }

    /** Resolves a path that must exist. */
    private Place resolve(String text) {
        FilePath path = FilePath.of(text);
        Place parent = parent(text, path);
        if (parent.error != null || path.last().isEmpty()) {
            return parent;
        }
        Place place = step(parent, path.last());
        return place.error == null && path.endsWithSlash() && !(node(place.names) instanceof Directory)
                ? Place.refused(FileError.ENOTDIR)
                : place;
    }

    /** Resolves the directory that contains the last component of a path. */
    private Place parent(String text, FilePath path) {
        FileError error = FilePath.error(text);
        Place place = new Place(List.of(), error);
        for (String name : error == null ? path.directories() : List.<String>of()) {
            place = step(place, name);
            if (place.error == null && !(node(place.names) instanceof Directory)) {
                place = Place.refused(FileError.ENOTDIR);
            }
            if (place.error != null) {
                return place;
            }
        }
        return place;
    }

    /** Resolves one component in a directory. */
    private Place step(Place directory, String name) {
        int depth = directory.names.size();
        return switch (name) {
            case "." -> directory;
            case ".." -> depth == 0 ? directory : new Place(directory.names.subList(0, depth - 1), null);
            default -> entry(directory, name);
        };
    }

    private Place entry(Place directory, FilePath path) {
        return entry(directory, path.last());
    }

    private Place entry(Place directory, String name) {
        if (FilePath.isTooLong(name)) {
            return Place.refused(FileError.ENAMETOOLONG);
        }
        List<String> names = directory.child(name);
        return node(names) == null ? Place.refused(FileError.ENOENT) : new Place(names, null);
    }

    private @Nullable Node node(List<String> names) {
        Node node = root;
        for (String name : names) {
            node = node instanceof Directory directory ? directory.entries.get(name) : null;
        }
        return node;
    }

    private Result put(List<String> names, Node node) {
        return new Result(new FileTree(changed(root, names, node), nameless), null);
    }

    private Result remove(List<String> names) {
        return new Result(new FileTree(changed(root, names, null), nameless), null);
    }

    /** Returns a copy of a directory in which a path has another node, or none. */
    private static Directory changed(Directory directory, List<String> names, @Nullable Node node) {
        SortedMap<String, Node> entries = new TreeMap<>(directory.entries);
        String name = names.get(0);
        if (names.size() > 1) {
            if (entries.get(name) instanceof Directory below) {
                entries.put(name, changed(below, names.subList(1, names.size()), node));
            }
        } else if (node == null) {
            entries.remove(name);
        } else {
            entries.put(name, node);
        }
        return new Directory(Collections.unmodifiableSortedMap(entries));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FileTree tree && root.equals(tree.root) && nameless.equals(tree.nameless);
    }

    @Override
    public int hashCode() {
        return root.hashCode();
    }

    /** Lists all paths, with a slash after directories and the pieces after files. */
    @Override
    public String toString() {
        List<String> lines = new ArrayList<>();
        describe("/", root, lines);
        return lines.isEmpty() ? "an empty directory" : String.join(", ", lines);
    }

    private static void describe(String path, Directory directory, List<String> lines) {
        directory.entries.forEach((name, node) -> {
            switch (node) {
                case Directory below -> {
                    lines.add(path + name + "/");
                    describe(path + name + "/", below, lines);
                }
                case TreeFile file -> lines.add(path + name + " " + file.contents());
            }
        });
    }
}
