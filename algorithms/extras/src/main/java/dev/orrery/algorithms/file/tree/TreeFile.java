package dev.orrery.algorithms.file.tree;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A file of a {@link FileTree}.
 *
 * @param contents the contents that all clients see
 * @param descriptors the open descriptors
 * @param unsynced the contents that its writer sees, if others see its changes only after a sync; otherwise null
 */
record TreeFile(
        Contents contents,
        Set<Object> descriptors,
        @Nullable Contents unsynced) implements FileTree.Node {
    static final TreeFile EMPTY = new TreeFile(Contents.EMPTY, Collections.emptySet(), null);

    TreeFile with(Contents changed) {
        return new TreeFile(changed, descriptors, unsynced);
    }

    /** Returns the file with one more descriptor, through which all changes are visible at once. */
    TreeFile opened(Object descriptor) {
        Set<Object> more = new LinkedHashSet<>(descriptors);
        more.add(descriptor);
        return new TreeFile(contents, Collections.unmodifiableSet(more), null);
    }

    TreeFile closed(Object descriptor) {
        Set<Object> fewer = new LinkedHashSet<>(descriptors);
        fewer.remove(descriptor);
        return new TreeFile(contents, Collections.unmodifiableSet(fewer), null);
    }

    /** Returns the file with a writer in place of any other one, whose changes are lost. */
    TreeFile writtenBy(@Nullable Object descriptor) {
        return new TreeFile(
                contents, descriptor == null ? Collections.emptySet() : Collections.singleton(descriptor), contents);
    }

    /** Returns the file after a change that only its writer sees. */
    TreeFile withUnsynced(Contents changed) {
        return new TreeFile(contents, descriptors, changed);
    }

    /** Returns the file after a sync by its writer. */
    TreeFile synced() {
        return new TreeFile(unsynced == null ? contents : unsynced, descriptors, unsynced);
    }

    /** Returns the file without a writer. */
    TreeFile released() {
        return new TreeFile(contents, Collections.emptySet(), null);
    }

    /** Returns whether the file stays, without a name, if it is removed now. */
    boolean outlivesName() {
        return unsynced == null && !descriptors.isEmpty();
    }
}
