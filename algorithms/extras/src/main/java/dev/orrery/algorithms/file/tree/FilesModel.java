package dev.orrery.algorithms.file.tree;

import dev.orrery.algorithms.file.tree.FileTree.Result;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.model.ModelProvider;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of a file system, one tree for each key.
 *
 * <table>
 * <caption>Its operations</caption>
 * <tr><th>f<th>input<th>answer
 * <tr><td>create, mkdir, rmdir, unlink<td>a path<td>none
 * <tr><td>rename<td>{@code [from to]}<td>none
 * <tr><td>append<td>{@code [file piece]}, and optionally the number of bytes<td>none
 * <tr><td>read<td>a path<td>the list of pieces, or one text
 * <tr><td>list<td>a path<td>the names, in any order
 * <tr><td>open<td>a path, or {@code [path :creat :excl :trunc]} with any of these flags<td>a descriptor, which no other open file has
 * <tr><td>fsync, close<td>a descriptor<td>none
 * <tr><td>pwrite<td>{@code [file offset piece]}, and optionally the number of bytes<td>none, or the number of bytes
 * <tr><td>truncate<td>{@code [file length]}<td>none
 * <tr><td>pread<td>{@code [file offset bytes]}<td>a text, or {@code [piece from bytes]} for each part; the piece of a hole is nil
 * </table>
 *
 * <p>A file is given by its path or by a descriptor, which is anything but a text. A piece is a text, with one character for each byte, or a number
 * in its place. A refusal is an answer too, since the state is its reason: {@code :enoent} and the other {@linkplain FileError errors}. In place of no
 * answer, an operation may repeat its input, as is usual in histories of Jepsen.
 */
public class FilesModel implements Model<FileTree>, ModelProvider {
    /** The name of the model, and of the workload that it belongs to. */
    public static final String NAME = "files";

    /** The names of its operations. */
    public static final List<String> OPERATIONS = List.of(
            "create",
            "mkdir",
            "rmdir",
            "unlink",
            "rename",
            "append",
            "read",
            "list",
            "open",
            "pwrite",
            "pread",
            "truncate",
            "fsync",
            "close");

    /** By descriptor: the paths of its files, each with a slash at its end. */
    private final Map<Object, List<String>> files;

    /** Creates the model. */
    public FilesModel() {
        this(Collections.emptyMap());
    }

    /** @param files by descriptor: the paths of its files, each with a slash at its end; others may have any path */
    FilesModel(Map<Object, List<String>> files) {
        this.files = files;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String description() {
        return "Files and directories, as on Linux: " + String.join(", ", OPERATIONS) + ".";
    }

    @Override
    public final Model<?> model() {
        return this;
    }

    @Override
    public final FileTree initial() {
        return FileTree.EMPTY;
    }

    @Override
    public @Nullable FileTree step(FileTree tree, Operation operation) {
        Result result = apply(tree, operation);
        return operation.outcome() != Outcome.OK || isAnswer(result.answer(), operation) ? result.tree() : null;
    }

    private Result apply(FileTree tree, Operation operation) {
        return switch (operation.f()) {
            case "create" -> tree.create(path(operation));
            case "mkdir" -> tree.mkdir(path(operation));
            case "rmdir" -> tree.rmdir(path(operation));
            case "unlink" -> tree.unlink(path(operation));
            case "read" -> tree.read(path(operation));
            case "list" -> tree.list(path(operation));
            case "rename" -> tree.rename(path(operation, 0), path(operation, 1));
            case "append" -> append(tree, part(operation, 0), part(operation, 1), size(operation, 1));
            case "open" -> open(tree, operation);
            case "close" -> close(tree, operation.input());
            case "fsync" -> fsync(tree, operation.input());
            case "truncate", "pwrite", "pread" -> applyAt(tree, operation);
            default ->
                throw new IllegalArgumentException("operation " + operation.index() + " is '" + operation.f()
                        + "', which the model of a file system does not support");
        };
    }

    private Result applyAt(FileTree tree, Operation operation) {
        Object target = part(operation, 0);
        long place = number(operation, 1);
        if (place < 0) {
            // The offset is checked before a descriptor, but after a path, which is opened first. A path to truncate is
            // not opened.
            boolean opens = target instanceof String && !operation.f().equals("truncate");
            return new Result(
                    tree, opens && tree.find(target) instanceof FileError missing ? missing : FileError.EINVAL);
        }
        return switch (operation.f()) {
            case "truncate" -> truncate(tree, target, place);
            case "pwrite" -> write(tree, target, place, part(operation, 2), size(operation, 2));
            default -> read(tree, target, place, number(operation, 2));
        };
    }

    /** Appends a piece to a file. */
    Result append(FileTree tree, @Nullable Object target, @Nullable Object piece, long bytes) {
        return tree.change(target, file -> file.with(file.contents().append(piece, bytes)));
    }

    private Result open(FileTree tree, Operation operation) {
        if (!(operation.input() instanceof List<?> parts)) {
            return open(tree, path(operation), descriptor(operation));
        }
        String path = path(operation, 0);
        FileTree before = tree;
        if (hasFlag(parts, "creat")) {
            Result created = tree.create(path);
            if (created.answer() != null && (hasFlag(parts, "excl") || created.answer() != FileError.EEXIST)) {
                return created;
            }
            before = created.tree();
        }
        Object descriptor = descriptor(operation);
        Result opened = open(before, path, descriptor);
        return opened.answer() == null && hasFlag(parts, "trunc")
                ? truncate(opened.tree(), descriptor == null ? path : descriptor, 0)
                : opened;
    }

    private static boolean hasFlag(List<?> parts, String flag) {
        return parts.stream().skip(1).anyMatch(part -> flag.equals(part) || new Keyword(flag).equals(part));
    }

    /** Returns whether an operation opens a file and removes its contents. */
    public static boolean opensEmpty(Operation operation) {
        return operation.f().equals("open") && operation.input() instanceof List<?> parts && hasFlag(parts, "trunc");
    }

    /**
     * Opens a file.
     *
     * @param descriptor the new descriptor; null if the operation was not answered
     */
    Result open(FileTree tree, String path, @Nullable Object descriptor) {
        return tree.change(path, file -> descriptor == null ? file : file.opened(descriptor));
    }

    /** Closes a descriptor. */
    Result close(FileTree tree, @Nullable Object descriptor) {
        return tree.change(descriptor, file -> descriptor == null ? file : file.closed(descriptor));
    }

    /** Makes the changes of a file durable. */
    Result fsync(FileTree tree, @Nullable Object descriptor) {
        return tree.change(descriptor, file -> file);
    }

    /** Writes a piece at an offset of a file, given by its path or a descriptor. */
    Result write(FileTree tree, @Nullable Object target, long offset, @Nullable Object piece, long bytes) {
        return tree.change(target, file -> file.with(file.contents().write(offset, piece, bytes)));
    }

    /** Cuts a file, or makes it longer. */
    Result truncate(FileTree tree, @Nullable Object target, long length) {
        return tree.change(target, file -> file.with(file.contents().truncate(length)));
    }

    /** Reads some bytes of a file. */
    Result read(FileTree tree, @Nullable Object target, long offset, long bytes) {
        Object found = tree.find(target);
        return new Result(
                tree,
                found instanceof TreeFile file ? new Bytes(file.contents().range(offset, offset + bytes)) : found);
    }

    /** The answer to a read of some bytes. */
    record Bytes(List<Part> parts) {
        boolean areReadAs(@Nullable Object answer) {
            return answer instanceof String text
                    ? text.equals(Contents.text(parts))
                    : answer == null ? parts.isEmpty() : answer.equals(Part.toValue(parts));
        }

        @Override
        public String toString() {
            return Contents.describe(parts);
        }
    }

    private static boolean isAnswer(@Nullable Object expected, Operation operation) {
        Object answer = operation.output();
        return switch (expected) {
            case FileError error ->
                error.keyword().equals(answer) || error.text().equals(answer);
            case Contents contents -> contents.areReadAs(answer);
            case Bytes bytes -> bytes.areReadAs(answer);
            case List<?> names ->
                answer == null
                        ? names.isEmpty()
                        : answer instanceof List<?> list
                                && list.size() == names.size()
                                && list.stream().allMatch(String.class::isInstance)
                                && new TreeSet<>(list).equals(new TreeSet<>(names));
            case null, default ->
                switch (operation.f()) {
                    case "open" -> !(answer instanceof Keyword);
                    case "pwrite" ->
                        answer == null || answer.equals(operation.input()) || answer.equals(size(operation, 2));
                    default -> answer == null || Objects.equals(answer, operation.input());
                };
        };
    }

    @Override
    public Model<FileTree> given(List<Operation> history) {
        return new FilesModel(DescriptorPaths.of(history));
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return switch (operation.f()) {
            case "read", "list", "pread", "fsync" -> true;
            default -> operation.outcome() == Outcome.OK && operation.output() instanceof Keyword;
        };
    }

    /** Operations commute if no path of one is that of the other, or leads to it. */
    @Override
    public boolean commute(Operation one, Operation other) {
        for (String path : paths(one)) {
            for (String another : paths(other)) {
                if (path.startsWith(another) || another.startsWith(path)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the first path of an operation, or its descriptor. */
    static @Nullable Object target(Operation operation) {
        boolean hasOnlyDescriptor =
                operation.f().equals("fsync") || operation.f().equals("close");
        return !hasOnlyDescriptor && operation.input() instanceof List<?> ? part(operation, 0) : operation.input();
    }

    /** Returns the paths of an operation, each with a slash at its end; only the root if they are not known, or need to be resolved. */
    private List<String> paths(Operation operation) {
        Object target = target(operation);
        if (!(target instanceof String)) {
            return files.getOrDefault(target, List.of("/"));
        }
        return operation.f().equals("rename")
                ? List.of(plain(target), plain(part(operation, 1)))
                : List.of(plain(target));
    }

    /** Returns a path with a slash at its beginning and its end; only the root if it needs to be resolved, or is not a path. */
    static String plain(@Nullable Object target) {
        String path = target instanceof String text ? text : "";
        String plain = (path.startsWith("/") ? "" : "/") + path + (path.endsWith("/") ? "" : "/");
        return plain.contains("//") || plain.contains("/./") || plain.contains("/../") ? "/" : plain;
    }

    @Override
    public String expectedAnswer(FileTree tree, Operation operation) {
        Object answer = apply(tree, operation).answer();
        if (answer instanceof Contents contents && operation.output() instanceof String) {
            return Contents.describe(contents.range(0, contents.length()));
        }
        return answer == null
                ? "nothing"
                : answer instanceof FileError error ? error.keyword().toString() : answer.toString();
    }

    private static String path(Operation operation) {
        return path(operation, operation.input());
    }

    private static String path(Operation operation, int index) {
        return path(operation, part(operation, index));
    }

    private static String path(Operation operation, @Nullable Object value) {
        if (value instanceof String path) {
            return path;
        }
        throw malformed(operation);
    }

    static @Nullable Object part(Operation operation, int index) {
        if (operation.input() instanceof List<?> parts && parts.size() > index) {
            return parts.get(index);
        }
        throw malformed(operation);
    }

    private static long number(Operation operation, int index) {
        if (part(operation, index) instanceof Long number) {
            return number;
        }
        throw malformed(operation);
    }

    /** Returns the number of bytes of a piece, which may follow it. */
    private static long size(Operation operation, int index) {
        List<?> parts = operation.input() instanceof List<?> list ? list : Collections.emptyList();
        return Contents.size(part(operation, index), parts.size() > index + 1 ? parts.get(index + 1) : null);
    }

    private static @Nullable Object descriptor(Operation operation) {
        Object answer = operation.outcome() == Outcome.OK ? operation.output() : null;
        if (answer instanceof String || (answer == null && operation.outcome() == Outcome.OK)) {
            throw new IllegalArgumentException("operation " + operation.index() + ", open, has the result " + answer
                    + "; it must be a descriptor, such as 3");
        }
        return answer instanceof Keyword ? null : answer;
    }

    private static IllegalArgumentException malformed(Operation operation) {
        String needed = switch (operation.f()) {
            case "rename" -> "[from to]";
            case "append" -> "[path piece]";
            case "truncate" -> "[file length]";
            case "pwrite" -> "[file offset piece]";
            case "pread" -> "[file offset bytes]";
            default -> "a path";
        };
        return new IllegalArgumentException("operation " + operation.index() + ", " + operation.f() + ", has the value "
                + operation.input() + "; it must be " + needed);
    }
}
