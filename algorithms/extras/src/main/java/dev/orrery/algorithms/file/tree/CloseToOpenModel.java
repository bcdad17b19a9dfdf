package dev.orrery.algorithms.file.tree;

import dev.orrery.algorithms.file.tree.FileTree.Result;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A {@link FilesModel} with close-to-open consistency, as distributed file systems have it: the changes of an open file are visible to others after
 * its close, or after an fsync, and then all at once. A file has one writer at a time.
 *
 * <p>A writer that is silent for too long loses the file. A model knows no time, so another client may open the file at any time, or be refused with
 * {@code :ebusy} as long as there is a writer. The old writer is then refused with {@code :estale}.
 */
public final class CloseToOpenModel extends FilesModel {
    /** The operations on descriptors whose effect only the writer of the file sees. */
    private static final List<String> PRIVATE = List.of("pwrite", "truncate", "pread");

    private static final Keyword BUSY = FileError.EBUSY.keyword();
    private static final Keyword STALE = FileError.ESTALE.keyword();

    /** Creates the model. */
    public CloseToOpenModel() {
        this(Collections.emptyMap());
    }

    private CloseToOpenModel(Map<Object, List<String>> files) {
        super(files);
    }

    @Override
    public Model<FileTree> given(List<Operation> history) {
        return new CloseToOpenModel(DescriptorPaths.of(history));
    }

    @Override
    public String name() {
        return "close-to-open";
    }

    @Override
    public String description() {
        return "Files and directories with one writer per file, whose changes become visible after fsync or close.";
    }

    @Override
    public @Nullable FileTree step(FileTree tree, Operation operation) {
        Object answer = operation.outcome() == Outcome.OK ? operation.output() : null;
        if (STALE.equals(answer)) {
            return tree;
        }
        if (BUSY.equals(answer) && mayBeBusy(operation.f())) {
            return tree.find(target(operation)) instanceof TreeFile file && file.unsynced() != null ? tree : null;
        }
        return isReadOfLostFile(tree, operation) ? tree : super.step(tree, operation);
    }

    /** A writer that has lost its file still sees its own changes, which are nowhere else. */
    private static boolean isReadOfLostFile(FileTree tree, Operation operation) {
        return operation.f().equals("pread")
                && !(part(operation, 0) instanceof String)
                && tree.find(part(operation, 0)) == FileError.EBADF;
    }

    @Override
    public String expectedAnswer(FileTree tree, Operation operation) {
        return isReadOfLostFile(tree, operation) ? STALE.toString() : super.expectedAnswer(tree, operation);
    }

    private static boolean mayBeBusy(String f) {
        return f.equals("open") || f.equals("append");
    }

    @Override
    Result append(FileTree tree, @Nullable Object target, @Nullable Object piece, long bytes) {
        return change(tree, target, contents -> contents.append(piece, bytes));
    }

    @Override
    Result open(FileTree tree, String path, @Nullable Object descriptor) {
        return tree.change(path, file -> file.writtenBy(descriptor));
    }

    @Override
    Result close(FileTree tree, @Nullable Object descriptor) {
        return notStale(tree, tree.change(descriptor, file -> file.synced().released()));
    }

    @Override
    Result fsync(FileTree tree, @Nullable Object descriptor) {
        return notStale(tree, tree.change(descriptor, TreeFile::synced));
    }

    private static Result notStale(FileTree tree, Result result) {
        return result.answer() == FileError.EBADF ? new Result(tree, FileError.ESTALE) : result;
    }

    /** Writes with a path open and close the file, too. A writer that has lost the file does not learn that before its next sync. */
    @Override
    Result write(FileTree tree, @Nullable Object target, long offset, @Nullable Object piece, long bytes) {
        return change(tree, target, contents -> contents.write(offset, piece, bytes));
    }

    @Override
    Result truncate(FileTree tree, @Nullable Object target, long length) {
        return change(tree, target, contents -> contents.truncate(length));
    }

    private static Result change(FileTree tree, @Nullable Object target, UnaryOperator<Contents> change) {
        if (target instanceof String) {
            return tree.change(target, file -> file.released().with(change.apply(file.contents())));
        }
        Result result = tree.change(
                target,
                file -> file.withUnsynced(change.apply(file.unsynced() == null ? file.contents() : file.unsynced())));
        return result.answer() == FileError.EBADF ? new Result(tree, null) : result;
    }

    /** Reads through a descriptor see the writer's own changes. */
    @Override
    Result read(FileTree tree, @Nullable Object target, long offset, long bytes) {
        return target instanceof String || !(tree.find(target) instanceof TreeFile file) || file.unsynced() == null
                ? super.read(tree, target, offset, bytes)
                : new Result(tree, new Bytes(file.unsynced().range(offset, offset + bytes)));
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return !operation.f().equals("fsync") && super.isReadOnly(operation);
    }

    /** Changes that only one writer sees commute with everything but the operations on its descriptor. */
    @Override
    public boolean commute(Operation one, Operation other) {
        return isPrivate(one)
                ? !Objects.equals(part(one, 0), descriptor(other))
                : isPrivate(other) ? !Objects.equals(part(other, 0), descriptor(one)) : super.commute(one, other);
    }

    private static boolean isPrivate(Operation operation) {
        return PRIVATE.contains(operation.f()) && !(part(operation, 0) instanceof String);
    }

    private static @Nullable Object descriptor(Operation operation) {
        return switch (operation.f()) {
            case "open" -> operation.output();
            case "fsync", "close" -> operation.input();
            case "pwrite", "truncate", "pread" -> part(operation, 0);
            default -> null;
        };
    }
}
